// What an attack without goals has found: bugs first, then flaws and what stayed open, then what breaks every lease.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { Actions, Heading, MainButton } from '#components/ui/screen.tsx';
import { troubleWords } from '#lib/code/question.ts';
import { Bounds, GuaranteeList } from '../attack/bounds.tsx';
import { byGuarantee, type Checked, type ViolatedFinding, violationsOf } from '../attack/findings.ts';
import { guaranteeWords } from '../attack/words.ts';

type OnRun = (violation: ViolatedFinding) => void;
type Props = { readonly outcome: Checked; readonly onRun: OnRun; readonly onEdit: () => void };

export function FindingsScreen({ outcome, onRun, onEdit }: Props): ReactNode {
  const bugs = violationsOf(outcome).filter(({ isUnavoidable }) => !isUnavoidable);
  const limits = violationsOf(outcome).filter(({ isUnavoidable }) => isUnavoidable);
  const open = outcome.findings.filter(({ kind }) => kind === 'unknown');
  const { warnings } = outcome;
  const mild = warnings.length > 0 ? 'Your lock has a flaw' : open.length > 0 ? 'No verdict' : 'No bug found';
  return (
    <div className="flex max-w-[46rem] grow flex-col">
      <Heading isLong>{bugs.length > 0 ? 'Your lock breaks' : mild}</Heading>
      {bugs.length > 0 && (
        <Part title="Bugs" note="Open a run to see how.">
          <Violations violations={bugs} onRun={onRun} />
        </Part>
      )}
      {warnings.length > 0 && (
        <Part title="Flaws" note="An interviewer would point these out.">
          <ul>
            {warnings.map(({ line, words }) => (
              <li key={words} className="border-b border-line py-2 last:border-0">
                {line !== null && <span className="font-medium">Line {line}: </span>}
                {words}
              </li>
            ))}
          </ul>
        </Part>
      )}
      {open.length > 0 && (
        <Part title="Not decided" note="The search reached its limit, so these may break.">
          <GuaranteeList goals={open} />
        </Part>
      )}
      {limits.length > 0 && (
        <Part
          title="Limits of any lease"
          note="Every lock that expires allows these. Only a fencing token protects the data."
        >
          <Violations violations={limits} onRun={onRun} />
        </Part>
      )}
      <Fold heading={<h2>What held, and within which bounds</h2>} note="">
        <GuaranteeList goals={outcome.findings.filter(({ kind }) => kind === 'holds')} />
        <Bounds outcome={outcome} />
      </Fold>
      <Actions>
        <MainButton onClick={onEdit}>Edit the code</MainButton>
      </Actions>
    </div>
  );
}

function Part({ title, note, children }: { title: string; note: string; children: ReactNode }): ReactNode {
  return (
    <section aria-label={title} className="mt-5">
      <h2 className="font-semibold">{title}</h2>
      <p className="border-b border-ink pb-1 text-sm text-muted">{note}</p>
      {children}
    </section>
  );
}

function Violations({ violations, onRun }: { violations: readonly ViolatedFinding[]; onRun: OnRun }): ReactNode {
  return (
    <ul>
      {byGuarantee(violations).map(([guarantee, own]) => {
        const { broken } = guaranteeWords[guarantee];
        return (
          <li key={guarantee} className="border-b border-line pt-2 last:border-0">
            <p className={`font-medium ${own[0]?.isUnavoidable ? '' : 'text-broken'}`}>{broken}</p>
            <p className="flex flex-wrap gap-x-4">
              {own.map((one, at) => (
                <Button key={at} variant="plain" size="small" className="px-0!" onClick={() => onRun(one)}>
                  <span className="sr-only">{broken} </span>with {troubleWords[one.trouble]}
                </Button>
              ))}
            </p>
          </li>
        );
      })}
    </ul>
  );
}
