'use client';
// An answer in the learner's own words: the chain of follow-ups, and then the verdict.
import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { RoundHead } from '#components/question/round-head.tsx';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { showProgress, useEvening } from '#lib/browser/evening.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { chainOf, type FollowUp } from '#lib/practice/interview/chain.ts';
import { closingGaps, isSaidAloud, latestAnswerOf, progressOf, stampsOf } from '#lib/practice/interview/interview.ts';
import { picksOn } from '#lib/practice/interview/picks.ts';
import { questionOf, strongReplyTo } from '#lib/practice/interview/transcript.ts';
import { untoldFactsOf } from '#lib/practice/mock/facts.ts';
import type { OfferedModel } from '#lib/practice/model/service.ts';
import type { Point } from '#lib/practice/rubric.ts';
import { judgedAnswerOf } from '#lib/practice/verdict/judged.ts';
import { fixesOf } from '#lib/practice/verdict/needs.ts';
import { ReadAloud } from '../interviewer/read-aloud.tsx';
import { FactList } from '../mock-report/fact-list.tsx';
import { MockOpening } from '../mock-report/question-log.tsx';
import { Part } from '../part.tsx';
import { CurrentStep } from '../step.tsx';
import { ConsentLine, ConsentStep, useConsent } from './consent.tsx';
import { Ending, type InterviewEnding, UnreadEnding } from './ending.tsx';
import { OpenWhatIf, Replied, Strong, useShownWhatIf } from './follow-up.tsx';
import { AfterMiss, pieceOf, WhichIsYours } from './pick.tsx';
import { SayAgain } from './say-again.tsx';
import { SecondOpinion } from './second-opinion.tsx';
import { LeftDrafts, OwnWords } from './transcript.tsx';
import { type LiveInterview, type SavedInterview, useInterview } from './use-interview.ts';
import { type ReadingState, useReading } from './use-reading.ts';

/** The point that the learner has just picked for, or whose pick they are changing. */
type Picked = { readonly point: Point; readonly isChanging?: boolean };

/** A right pick needs no screen of its own, so the next question begins with a line on it. */
const rightNews = <b className="block font-[600] text-(--right)">Your last pick was right.</b>;

const tryNames = ['Your answer', 'Second try', 'Third try'];

const factsTitle = 'You need these facts for the follow-ups';

export function Conversation({ saved, ending }: { saved: SavedInterview; ending: InterviewEnding }): ReactNode {
  const live = useInterview(saved);
  const { questionId, attemptId, rubric, interview, isSaved, isUnread } = live;
  const { stage, mock } = interview;
  const chain = chainOf(rubric, interview);
  const isTonight = useTonight(live);
  const [picked, setPicked] = useState<Picked>();
  const [again, setAgain] = useState<'saying' | 'said'>();
  const [pastes, setPastes] = useState(0);
  const [hasReadFacts, setHasReadFacts] = useState(false);
  const drafts = useDrafts(`${attemptId}.`);
  const hasWords = !isSaidAloud(latestAnswerOf(interview));
  const model = useConsent(hasWords ? live.model : null);
  const needsConsent = model?.isAllowed === null && stage !== 'end';
  // A finished answer stays so, even if the question has changed since.
  const open = stage === 'end' ? [] : chain;
  const reading = useReading(live, model, open);
  const due = useDueFollowUp(open, stampsOf(interview).length, reading);
  const [asked, ask] = useShownWhatIf(due?.needs === 'reply' ? due.whatIf : undefined, (gap) =>
    drafts.some(({ name }) => name === `${attemptId}.${gap}`),
  );
  const lastResult = picked && picksOn(interview, picked.point).at(-1)?.result;
  const missed =
    !picked?.isChanging && lastResult !== undefined && !['right', 'no-lock'].includes(lastResult) && picked?.point;
  // The follow-ups of a mock assume its key facts, also those that the learner has not been told.
  const untold = mock && stage !== 'end' ? untoldFactsOf(mock).filter(({ isDeciding }) => isDeciding) : [];
  const facts = untold.length > 0 && <FactList facts={untold} />;
  // Above the first question, the facts would push it off a phone's screen.
  const tellsFacts = Boolean(facts) && asked !== undefined && interview.replies.length === 0 && !hasReadFacts;
  const isAsking = asked && asked.reply === undefined && !missed && !needsConsent && !tellsFacts;
  const step = stepBeforeVerdict();
  const place = chain.findIndex(({ whatIf, finding }) =>
    missed ? finding?.point === missed : whatIf.gap === (asked ?? due)?.whatIf.gap,
  );
  const isInChain = step && again !== 'saying';
  const End = isUnread ? UnreadEnding : Ending;

  function stepBeforeVerdict(): ReactNode {
    if (again === 'saying') {
      const answer = judgedAnswerOf(rubric, interview);
      const unjudged = answer.points.filter(({ result }) => result === 'other');
      const mends = isUnread ? [] : [...fixesOf(answer), ...unjudged].map(({ advice }) => advice);
      return (
        <SayAgain
          live={live}
          asks={ending.asks}
          mends={mends}
          onClose={(isSame) => setAgain(isSame ? 'said' : undefined)}
        />
      );
    }
    if (needsConsent) return <ConsentStep model={model} />;
    if (tellsFacts)
      return (
        <CurrentStep title={factsTitle} onNext={() => setHasReadFacts(true)}>
          <div className="mt-3">{facts}</div>
        </CurrentStep>
      );
    if (missed) return <AfterMiss live={live} point={missed} onNext={() => setPicked(undefined)} />;
    if (asked) return questionStep(asked);
    const point = picked?.isChanging ? picked.point : due?.finding?.point;
    if (!point) return null;
    if (model && reading.isAwaited)
      return (
        <CurrentStep key="reading" lead="Your answer is saved" title={`${model.name} is reading it…`}>
          <div className="mt-3 h-[3px] max-w-md bg-ink motion-safe:animate-pulse" />
          <Button className="mt-4 min-h-13" {...pressOnce} onClick={reading.goOn}>
            Go on without waiting
          </Button>
        </CurrentStep>
      );
    const cancel = picked?.isChanging ? () => setPicked(undefined) : undefined;
    return (
      <WhichIsYours key={point.id} live={live} point={point} onPicked={() => setPicked({ point })} onCancel={cancel} />
    );
  }

  function questionStep({ whatIf, reply, isSending = false }: NonNullable<typeof asked>): ReactNode {
    if (reply !== undefined) {
      const strong = strongReplyTo(rubric, whatIf);
      return (
        <CurrentStep key="replied" lead="Not judged" title={questionOf(rubric, whatIf)} onNext={() => ask(undefined)}>
          <Replied reply={reply} />
          {strong && (
            <div className="mt-3 rounded-[10px] bg-accent-soft px-4 pt-px pb-3">
              <Strong {...strong} />
            </div>
          )}
        </CurrentStep>
      );
    }
    return (
      <OpenWhatIf
        key={whatIf.gap}
        live={live}
        whatIf={whatIf}
        isSending={isSending}
        news={lastResult === 'right' && rightNews}
        onChange={ask}
        onReplied={(text) => {
          setPicked(undefined);
          ask(closingGaps.includes(whatIf.gap) ? { whatIf, reply: text } : undefined);
        }}
      />
    );
  }

  function afterPaste(): void {
    setPicked(undefined);
    setAgain(undefined);
    setPastes(pastes + 1);
  }

  const offersOpinion =
    (step || isUnread) && again !== 'saying' && hasWords && !asked && !needsConsent && !reading.isAwaited;
  return (
    <article
      className={`page page-round ${again === 'saying' ? '' : 'page-wide'}`}
      data-saved={isSaved}
      data-stage={stage}
    >
      <EnterClicksMainButton />
      <RoundHead
        name={isInChain ? 'Follow-ups' : (tryNames[interview.repairs.length] ?? 'Another try')}
        about={ending.title}
        isAboutLong
        isUnderWay
        place={isInChain && place >= 0 && `${place + 1} of ${chain.length}`}
        pieces={isInChain ? chain.map((one, at) => (at === place && !missed ? 'now' : pieceOf(one))) : ['done']}
        leave="/practice"
      />
      <div className={isInChain ? 'grid items-start gap-x-12 lg:grid-cols-[minmax(0,1fr)_22rem]' : undefined}>
        <div className="min-w-0">
          {/* A pasted reply starts the step again, which brings it into view. */}
          <Fragment key={pastes}>
            {step || (
              <End
                {...ending}
                live={live}
                isTonight={isTonight}
                isSaidAgain={again === 'said'}
                onRead={afterPaste}
                onSayAgain={() => setAgain('saying')}
                onChange={(id) => setPicked({ point: rubric.points.find((one) => one.id === id)!, isChanging: true })}
              />
            )}
          </Fragment>
          <p role="status" className="text-sm text-muted not-empty:my-3">
            {isUnread && step && 'The site has not checked your latest words yet. You can go on.'}
          </p>
          {model && (
            <p role="status" className="text-sm text-muted wrap-anywhere not-empty:my-3">
              {statusOf(model, reading)}
            </p>
          )}
          {mock && isAsking && <ReadAloud text={questionOf(rubric, asked.whatIf)} />}
        </div>
        <div className="min-w-0">
          <LeftDrafts live={live} gap={isAsking ? asked.whatIf.gap : undefined} />
          {isInChain && <OwnWords interview={interview} />}
          {facts && !tellsFacts && (
            <Part title={factsTitle} className="mb-4">
              {facts}
            </Part>
          )}
          {step && (
            <Fold heading="The whole question" style={{ margin: 0 }}>
              <p className="pb-3 font-serif">{ending.prompt}</p>
              {mock && <MockOpening mock={mock} />}
            </Fold>
          )}
          {offersOpinion && <SecondOpinion live={live} prompt={ending.prompt} onRead={afterPaste} />}
          {model && !needsConsent && (model.isAllowed || !asked) && <ConsentLine model={model} />}
        </div>
      </div>
      <noscript>
        <p className="mt-4">
          The next steps need JavaScript. <a href={`/practice/${questionId}/model`}>Read the strong answer</a>
        </p>
      </noscript>
    </article>
  );
}

function statusOf({ name }: OfferedModel, { failure, tryAgain, isPending, isLate }: ReadingState): ReactNode {
  if (failure) {
    return (
      <>
        {failure} You go on without it.{' '}
        {tryAgain && (
          <Button variant="plain" size="small" className="px-1!" onClick={tryAgain}>
            Ask it again
          </Button>
        )}
      </>
    );
  }
  return isPending && isLate && `${name} is still reading.`;
}

/** The next follow-up. If a late reading settles the pick on the screen, it stays there until the next move. */
function useDueFollowUp(
  chain: readonly FollowUp[],
  moves: number,
  { isPending, isAwaited }: ReadingState,
): FollowUp | undefined {
  const [shown, setShown] = useState<{ readonly pick: FollowUp; readonly moves: number }>();
  if (shown?.moves === moves) return shown.pick;
  const due = chain.find(({ needs }) => needs);
  if (due?.needs === 'pick' && isPending && !isAwaited) setShown({ pick: due, moves });
  return due;
}

/** Whether this question is, or was, tonight's step. While it is, the bar shows the interview's progress. */
function useTonight({ questionId, interview }: LiveInterview): boolean {
  const evening = useEvening();
  const [kind, id] = interview.mock ? (['mock', ''] as const) : (['answer', questionId] as const);
  const own = evening?.steps.findLast((step) => step.kind === kind && step.id === id);
  const isCurrent = evening !== null && own !== undefined && own === evening.steps[currentStep(evening)];
  const progress = progressOf(interview);
  useEffect(() => {
    if (isCurrent) showProgress(kind, progress);
  }, [isCurrent, kind, progress]);
  return isCurrent || own?.state === 'done';
}
