// The verdict on a template's answer from memory.
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { useIsStep } from '#lib/browser/evening.ts';
import { helpHref } from '#lib/practice/help.ts';
import { hasSentence } from '#lib/practice/interview/sentences.ts';
import type { Filling } from '#lib/practice/template/template.ts';
import { type JudgedAnswer, type JudgedPoint, tasksOf } from '#lib/practice/verdict/needs.ts';
import { limitsOf } from '#lib/practice/verdict/wording.ts';
import { Said } from '../interview/follow-up.tsx';
import { CurrentStep } from '../step.tsx';
import { Onward } from '../verdict/onward.tsx';
import { Verdict } from '../verdict/verdict.tsx';
import { BuiltAnswer } from './built-answer.tsx';
import type { RecalledTries } from './use-tries.ts';

function withTries({ text, points }: JudgedAnswer, { now, before, earlier }: RecalledTries): JudgedAnswer {
  function replied(point: JudgedPoint): JudgedPoint {
    const wasMissed = before[point.id] === false;
    const confirmed = before[point.id] || '';
    const said = now[point.id] ?? (hasSentence(text, confirmed) ? confirmed : undefined);
    return { ...point, said, wasMissed, isMended: wasMissed && Boolean(said) };
  }
  return { text, earlier: earlier || undefined, points: points.map(replied) };
}

type Props = {
  readonly questionId: string;
  readonly filling: Filling;
  /** Empty if it was only said aloud. */
  readonly recalled: string;
  /** The server gives it, once it has the words. */
  readonly judged: JudgedAnswer | undefined;
  readonly tries: RecalledTries;
  readonly onTries: (tries: RecalledTries) => void;
  readonly onSayAgain: () => void;
};

export function FromMemoryResult({
  questionId,
  filling,
  recalled,
  judged,
  tries,
  onTries,
  onSayAgain,
}: Props): ReactNode {
  const isHydrated = useHydrated();
  const step = useIsStep('template', questionId) ? ({ kind: 'template', id: questionId } as const) : undefined;
  const answer = judged && withTries(judged, tries);
  const isChecking = isHydrated && answer !== undefined;
  const hasGap = isChecking && tasksOf(answer).length > 0;
  const next = [helpHref(questionId, 'words'), hasGap ? 'Next: own words' : 'Answer in your own words'] as const;
  const onward = <Onward step={step} next={next} leadsAgain={hasGap && !step} onSayAgain={onSayAgain} />;
  const folds = (
    <>
      {recalled && (
        <Fold heading="All that you said" open={!isChecking} style={{ margin: 0 }}>
          <div className="pb-3">
            <Said reply={recalled} />
          </div>
        </Fold>
      )}
      <Fold heading="The answer that you built" open={!isChecking} style={{ margin: 0 }}>
        <BuiltAnswer filling={filling} />
      </Fold>
    </>
  );
  const comparison = (
    <CurrentStep title="Compare with what you said">
      <div className="mt-3 max-w-[46rem]">
        {recalled && !answer && <p className="mb-3 text-muted">Your result comes once the server has your words.</p>}
        {folds}
        {onward}
      </div>
    </CurrentStep>
  );
  if (!answer) return comparison;
  // The server does not know the replies. If its question changed under a finger, the wrong one would get the Yes.
  if (!isHydrated)
    return (
      <>
        <p className="min-h-svh text-muted noscript:hidden">Loading your result…</p>
        <div className="hidden noscript:block">{comparison}</div>
      </>
    );
  const reply = ({ id }: JudgedPoint, said: string | false): void =>
    onTries({ ...tries, now: { ...tries.now, [id]: said } });
  const standing = {
    mark: 'half',
    title: 'Template done',
    next: step ? '' : 'Next, answer the same question in your own words. You then get follow-up questions.',
  } as const;
  const limits = limitsOf(answer);
  return (
    <Verdict {...{ questionId, answer, standing, limits, onward }} actions={{ reply }}>
      {folds}
    </Verdict>
  );
}
