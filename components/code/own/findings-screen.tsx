// The verdict on the learner's own lock: the bugs with their runs and repairs, and then, apart, all that is no bug.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading } from '#components/ui/screen.tsx';
import type { Checked, ViolatedFinding } from '#lib/code/question.ts';
import { limitWords } from '#lib/code/verdict/causes.ts';
import { byGuarantee, goalLines, guaranteeWords } from '#lib/code/verdict/guarantee-words.ts';
import { asSentence, verdictOf, verdictTitles, type WordedBug } from '#lib/code/verdict/verdict.ts';
import { Bounds } from '../attack/bounds.tsx';
import { type OnEntry, Part, Reading, Sentences } from './parts.tsx';

type OnRun = (violation: ViolatedFinding) => void;
type Props = {
  readonly outcome: Checked;
  readonly isSearching: boolean;
  readonly onRun: OnRun;
  readonly onEntry: OnEntry;
};

export function FindingsScreen({ outcome, isSearching, onRun, onEntry }: Props): ReactNode {
  const { kind, headline, bugs, gaps, remarks, undecided, limits, held } = verdictOf(outcome);
  return (
    <>
      <div aria-live="polite">
        <Heading isLong>{isSearching && kind !== 'bug' ? 'Searching…' : headline}</Heading>
      </div>
      {bugs.map((bug) => (
        <Bug key={bug.id} bug={bug} isAlone={bugs.length === 1} onRun={onRun} />
      ))}
      <Sentences title={verdictTitles.gaps} lines={gaps} />
      <Sentences title={verdictTitles.remarks} lines={remarks} />
      <Sentences title={verdictTitles.undecided} lines={undecided} />
      {bugs.length === 0 && <Sentences title={verdictTitles.held} lines={held} />}
      {limits.length > 0 && (
        <Part title={verdictTitles.limits}>
          <p className="pt-2">
            {limitWords.note} <LessonLink lesson={limitWords.lesson} about="fencing tokens" />
          </p>
          {byGuarantee(limits).map(([guarantee, own]) => (
            <p key={guarantee} className="mt-1.5 flex items-center justify-between gap-x-4 text-sm">
              {goalLines(own, 'broken')}
              <Button variant="plain" size="small" className="shrink-0 px-0!" onClick={() => own[0] && onRun(own[0])}>
                See the steps<span className="sr-only">: {guaranteeWords[guarantee].broken}</span>
              </Button>
            </p>
          ))}
        </Part>
      )}
      {outcome.reading && <Reading reading={outcome.reading} onEntry={onEntry} />}
      <Fold heading={<h2>{verdictTitles.bounds}</h2>} note="">
        {bugs.length > 0 && <Sentences title={verdictTitles.held} lines={held} />}
        <Bounds outcome={outcome} />
      </Fold>
    </>
  );
}

function LessonLink({ lesson, about }: { lesson: string; about: string }): ReactNode {
  return (
    <Anchor href={`/lessons/${lesson}`} className="whitespace-nowrap text-accent underline underline-offset-4">
      Read about this<span className="sr-only">: {about}</span>
    </Anchor>
  );
}

/** The headline is the title of a bug that `isAlone`. */
function Bug({ bug, isAlone, onRun }: { bug: WordedBug; isAlone: boolean; onRun: OnRun }): ReactNode {
  const { title, happens, steps, details, effects, repair, lesson, findings } = bug;
  const [first] = findings;
  return (
    <section aria-label={asSentence(title)} className="mt-4">
      {!isAlone && <h2 className="mb-2 border-b border-ink pb-1 font-semibold text-broken">{asSentence(title)}</h2>}
      {first && (
        <ol aria-label="The steps" className="grid grid-cols-[auto_1fr] gap-x-3 gap-y-0.5 text-[0.9375rem]">
          {steps.map(({ place, words }, at) => (
            <li key={at} className="col-span-2 grid grid-cols-subgrid items-baseline last:font-medium last:text-broken">
              <span className="text-sm text-muted tabular-nums">{place}</span>
              <span className="min-w-0 wrap-anywhere">
                <InlineCode text={words} />
              </span>
            </li>
          ))}
        </ol>
      )}
      {details.map((words) => (
        <p key={words} className="mt-2 wrap-anywhere">
          <InlineCode text={words} />
        </p>
      ))}
      {repair && lesson && (
        <p className="mt-3 border-l-[3px] border-ink pl-3">
          <span className="font-semibold">{verdictTitles.repair}:</span> <InlineCode text={repair} />{' '}
          <LessonLink lesson={lesson} about={happens} />
        </p>
      )}
      {first && (
        <>
          <p className="mt-3 text-sm text-muted">
            {verdictTitles.effects}: {effects.join(' ')}
          </p>
          <Button className="mt-3" onClick={() => onRun(first)}>
            Step through the demo<span className="sr-only">: {happens}</span>
          </Button>
        </>
      )}
    </section>
  );
}
