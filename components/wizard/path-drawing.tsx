// The path as a small flow chart: the answers lead down to the recommendation, and a dashed branch shows the one answer
// that would change it. It is a list of links, so it wraps on a phone, needs no script and reads aloud in order.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { wizardHref } from '#lib/wizard/address.ts';
import type { Flip } from '#lib/wizard/flip.ts';
import type { WizardAnswer } from '#lib/wizard/given.ts';
import { shownOn } from '#lib/wizard/page.ts';
import type { Answers, Candidate, Tree } from '#lib/wizard/tree.ts';

type Props = {
  readonly tree: Tree;
  readonly answers: Answers;
  readonly path: readonly WizardAnswer[];
  /** The question on this page, if it is on the path. */
  readonly asked?: string;
  /** Absent while a question is open. */
  readonly end?: { readonly candidate: Candidate; readonly flip: Flip | null };
  readonly className: string;
};

const notes: Partial<Record<WizardAnswer['source'], string>> = {
  derived: 'from your replies',
  assumed: 'assumed',
  corrected: 'corrected by your next answer',
};

const row = 'grid grid-cols-[minmax(0,6fr)_1.75rem_minmax(0,5fr)]';
const box = 'flex min-h-11 flex-col justify-center rounded-md border px-2 py-1 text-center text-sm/tight no-underline';
const branchBox = `${box} border-dashed border-muted text-accent hover:bg-accent-soft`;

export function PathDrawing({ tree, answers, path, asked, end, className }: Props): ReactNode {
  const steps = shownOn(tree, path);
  if (steps.length === 0) return null;
  const flip = end?.flip;
  const fork = steps.findIndex(({ question }) => question.id === flip?.question.id);
  return (
    <figure aria-labelledby="path" className={className}>
      <p className="mb-2 text-sm text-muted">
        <span id="path">Your path</span>. Press an answer to change it.
      </p>
      <ol>
        {steps.map((given, at) => (
          <li key={given.question.id} className={row}>
            <div className="flex flex-col">
              <Step given={given} href={wizardHref(tree, answers, given.question.id)} asked={asked} />
              {(end || at < steps.length - 1) && <Line hasHead />}
            </div>
            {flip && at === fork && (
              <span aria-hidden="true" className="flex h-11 flex-col items-center text-xs/[1.375rem] text-muted">
                or
                <span className="w-full border-t border-dashed border-muted" />
              </span>
            )}
            {flip && at >= fork && (
              <div className="col-start-3 flex flex-col">
                {at === fork && (
                  <Link href={wizardHref(tree, flip.answers)} prefetch={false} className={branchBox}>
                    <span className="sr-only">Instead: </span>
                    {flip.choice.short}
                  </Link>
                )}
                <Line isBranch hasHead={at === steps.length - 1} />
              </div>
            )}
          </li>
        ))}
        {end && (
          <li className={row}>
            <p className={`${box} border-ink bg-ink font-[600] text-paper`}>
              <span className="sr-only">Result: </span>
              {end.candidate.name}
            </p>
            {flip && (
              <p aria-hidden="true" className={`${box} col-start-3 border-dashed border-muted font-[600] text-muted`}>
                {flip.candidate.name}
              </p>
            )}
          </li>
        )}
      </ol>
      {flip && (
        <figcaption className="mt-2 text-sm text-muted">
          One answer would change it: “{flip.choice.short}” {flip.isUsual ? 'usually leads' : 'leads'} to “
          {flip.candidate.name}”.
        </figcaption>
      )}
    </figure>
  );
}

function Step({ given, href, asked }: { given: WizardAnswer; href: string; asked?: string }): ReactNode {
  const { question, choice, source } = given;
  const fill = source === 'assumed' ? 'border-line' : 'border-accent bg-accent-soft';
  return (
    <Link
      href={href}
      prefetch={false}
      aria-current={question.id === asked ? 'step' : undefined}
      className={`${box} ${fill} font-[560] text-accent hover:underline aria-[current]:border-2`}
    >
      <span className="sr-only">{question.text} </span>
      {choice.short}
      {notes[source] && <span className="text-xs font-normal text-muted italic"> {notes[source]}</span>}
    </Link>
  );
}

/** It fills the rest of its column, so that it reaches the next box however the words beside it wrap. */
function Line({ isBranch = false, hasHead }: { isBranch?: boolean; hasHead: boolean }): ReactNode {
  return (
    <span aria-hidden="true" className={`flex min-h-3.5 grow flex-col items-center ${isBranch ? 'text-muted' : ''}`}>
      <span className={`grow border-l ${isBranch ? 'border-dashed' : ''} border-current`} />
      {hasHead && <span className="border-x-4 border-t-6 border-x-transparent border-t-current" />}
    </span>
  );
}
