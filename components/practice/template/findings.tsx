// What the rules find in an answer. Faults show their reason, and praise hides it behind “Why”. The severity is a word
// and not a colour, since red means a broken guarantee in a demo.
import Link from 'next/link';
import { MissButton } from '#components/sync/miss-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Miss } from '#lib/cards/miss.ts';
import type { Finding, Severity } from '#lib/practice/template/rule.ts';

export type LessonTitles = Readonly<Record<string, string>>;

const severityWords: Readonly<Record<Severity, string>> = {
  wrong: 'Wrong',
  weak: 'Weak',
  unsure: 'Unsure',
  good: 'Good',
};
const severityClasses: Readonly<Record<Severity, string>> = {
  wrong: 'bg-ink text-paper',
  weak: 'border border-muted text-ink',
  unsure: 'border border-dashed border-muted text-ink',
  good: 'text-muted',
};

function Why({ finding, titles }: { finding: Finding; titles: LessonTitles }) {
  const title = titles[finding.lesson];
  return (
    <p className="mt-1 text-[0.9375rem] text-muted">
      <InlineCode text={finding.why} />{' '}
      {title && (
        <Link
          href={`/lessons/${finding.lesson}`}
          prefetch={false}
          className="inline-block text-muted underline hover:text-ink"
        >
          {title}
        </Link>
      )}
    </p>
  );
}

function missOf({ id }: Finding, of: string): Miss {
  const [prefix, name] = id.split(':');
  return name ? { kind: prefix === 'gap' ? 'point' : 'follow-up', id: name, of } : { kind: 'rule', id, of };
}

type Props = { findings: readonly Finding[]; titles: LessonTitles; questionId: string };

function Rows({ findings, titles, questionId }: Props) {
  return (
    <ul className="space-y-4">
      {findings.map((finding) => (
        <li key={finding.id} className="grid grid-cols-[4.5rem_minmax(0,1fr)] items-baseline" data-rule={finding.id}>
          <span>
            <span
              className={`rounded-[2px] px-1.5 py-0.5 text-[0.8125rem] font-medium ${severityClasses[finding.severity]} ${finding.severity === 'good' ? '-ml-1.5' : ''}`}
            >
              {severityWords[finding.severity]}
            </span>
          </span>
          {finding.severity === 'good' ? (
            <details className="group">
              <summary className="cursor-pointer list-none pointer-coarse:min-h-11 [&::-webkit-details-marker]:hidden">
                {finding.finding}{' '}
                <span className="whitespace-nowrap text-sm text-muted underline group-open:hidden">Why</span>
              </summary>
              <Why finding={finding} titles={titles} />
            </details>
          ) : (
            <div>
              <p>
                <InlineCode text={finding.finding} />
              </p>
              {finding.quote && (
                <blockquote className="mt-1 border-l-2 border-line pl-3 font-serif wrap-anywhere">
                  “{finding.quote}”
                </blockquote>
              )}
              <Why finding={finding} titles={titles} />
              <MissButton miss={missOf(finding, questionId)} label={finding.finding} />
            </div>
          )}
        </li>
      ))}
    </ul>
  );
}

/** A longer list would bury the most severe findings. */
const maxShown = 4;

export function FindingList({ findings, ...shared }: Props) {
  if (findings.length === 0) {
    return <p className="text-muted">No mistakes found. Compare your reasons with the model answer.</p>;
  }
  const rest = findings.slice(maxShown);
  return (
    <>
      <Rows findings={findings.slice(0, maxShown)} {...shared} />
      {rest.length > 0 && (
        <details className="mt-1">
          <summary className="cursor-pointer py-3 text-sm text-muted">{rest.length} more</summary>
          <Rows findings={rest} {...shared} />
        </details>
      )}
    </>
  );
}
