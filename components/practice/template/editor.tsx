'use client';
// The template: fill its blanks one by one, say the answer from memory, and read the verdict. The last blank saves the
// attempt, and the recalled words are added to it.
import { type FormEvent, type ReactNode, useActionState, useEffect, useRef, useState } from 'react';
import { type Piece, RoundHead } from '#components/question/round-head.tsx';
import { OtherDrafts } from '#components/sync/other-drafts.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import { useDraft, useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { showProgress } from '#lib/browser/evening.ts';
import { save } from '#lib/browser/save.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { answerSeconds } from '#lib/practice/clock.ts';
import { parseChoices, queryOfChoices, type TemplateChoices, withPick } from '#lib/practice/template/address.ts';
import { openedChoices, unusedWordsIn } from '#lib/practice/template/former.ts';
import { missOfBlank } from '#lib/practice/template/missed-blank.ts';
import { foreseenIn, paragraphOf, placeOf } from '#lib/practice/template/paragraph.ts';
import {
  type AnswerTemplate,
  type AskedBlank,
  choicesIn,
  type Filling,
  fillingOf,
} from '#lib/practice/template/template.ts';
import type { JudgedAnswer } from '#lib/practice/verdict/needs.ts';
import type { WorkInputs } from '#lib/sync/operation.ts';
import { HelpLinks } from '../help-links.tsx';
import { AnswerField } from '../interview/answer-field.tsx';
import { useStopwatch } from '../stopwatch.ts';
import { BuiltAnswer, BuiltDesign, ChoicesVerdict } from './built-answer.tsx';
import { CaseFacts } from './case-facts.tsx';
import { FromMemory } from './from-memory.tsx';
import { FromMemoryResult } from './from-memory-result.tsx';
import { HiddenFields, OpenBlank } from './open-blank.tsx';
import { ParagraphSheet } from './paragraph-sheet.tsx';
import { useAttemptAddress } from './use-attempt-address.ts';
import { useSavedTemplate } from './use-saved-template.ts';
import { nextTry, noTries, useTries } from './use-tries.ts';

export type RefusedRecall = { readonly message: string; readonly text: string } | null;

/** `id` is that of the attempt, once it is saved. */
export type TemplateState = {
  readonly choices: TemplateChoices;
  readonly id?: string | undefined;
  readonly isRecalling?: boolean;
  /** Empty if it was only said aloud. */
  readonly recalled?: string | undefined;
};

type Props = {
  readonly template: AnswerTemplate;
  /** From the address or a saved attempt. */
  readonly given: TemplateState;
  /** On the recalled words of a saved attempt. */
  readonly judged?: JudgedAnswer | undefined;
  /** The blank that a form without script has just answered. */
  readonly picked?: string | undefined;
  /** The attempt's id for a form without script. */
  readonly serverId: string;
  readonly post: (before: RefusedRecall, form: FormData) => Promise<RefusedRecall>;
};

/** Saying the answer takes about as long as this many blanks. */
const blanksInSaying = 3;

/** An older draft has its blanks under `typed`. */
function draftIn({ choices, typed, id, isRecalling }: Record<string, unknown>): TemplateState | null {
  if (!choices && !typed) return null;
  return {
    choices: openedChoices(parseChoices(Object(choices ?? typed))),
    ...(isRecalling === true && { isRecalling, id: String(id) }),
  };
}

/** The picks so far, and what was typed into an older draft. */
function wordsOf(template: AnswerTemplate, choices: TemplateChoices): string {
  const filling = fillingOf(template, choices);
  const picks = filling.asked.flatMap(({ blank, misses, isFilled }) => (isFilled ? [...misses, blank.right] : misses));
  const words = [unusedWordsIn(choices, choicesIn(filling)), ...picks.map(({ says }) => says.replaceAll('`', ''))];
  return words.filter(Boolean).join(' · ');
}

function pieceOf({ misses, isFilled }: AskedBlank, isCurrent: boolean): Piece {
  if (misses.length > 0) return 'wrong';
  if (isFilled) return 'right';
  return isCurrent ? 'now' : 'open';
}

export function Editor({ template, given, judged, picked, serverId, post }: Props): ReactNode {
  const { questionId, level } = template;
  const watch = useStopwatch();
  // After a reload, the draft goes on from the choices in the address.
  const mayOpen = (stored: TemplateState): boolean =>
    (!given.id || given.id === stored.id) &&
    Object.entries(given.choices).every(([name, picks]) => `${stored.choices[name]},`.startsWith(`${picks},`));
  // Another device must not take away the field of recalled words that are not sent.
  const [holdsRecall, setHoldsRecall] = useState(false);
  const draft = useDraft(questionId, given, {
    parse: draftIn,
    textOf: ({ choices }) => wordsOf(template, choices),
    mayOpen,
    isBusy: holdsRecall,
    // A first pick is work, and home offers to go on with it.
    makesGuest: true,
    watch,
  });
  const [refused, action] = useActionState(post, null);
  const [turns, setTurns] = useState(0);
  const [lastPicked, setLastPicked] = useState(picked);
  const [saved, send] = useSavedTemplate(given.id && judged ? { id: given.id, judged } : undefined);
  const step = useRef<HTMLDivElement>(null);

  const { choices, id, isRecalling, recalled } = draft.value;
  const [tries, setTries] = useTries(questionId, { ...given, id }, recalled && saved?.judged ? saved.id : undefined);
  useAttemptAddress(questionId, given.id, id && saved?.id);
  const showsRecall = useDrafts(`${questionId}.recalled`).length > 0 && isRecalling === true;
  if (showsRecall !== holdsRecall) setHoldsRecall(showsRecall);
  const filling = fillingOf(template, choices);
  const { asked, open } = filling;
  // A right pick fills its blank at once, and stays for its verdict. A miss leaves the blank open until “Continue”.
  const passed = asked.slice(0, open && asked.indexOf(open));
  const current = passed.find(({ blank, misses }) => blank.name === lastPicked && misses.length === 0) ?? open;
  const isJudging = !current && recalled !== undefined;
  const isSaying = isJudging || (!current && isRecalling === true);
  const unused = unusedWordsIn(choices, choicesIn(filling));
  const fields = (
    <HiddenFields values={{ id: id ?? serverId, questionId, level, choices: queryOfChoices(choicesIn(filling)) }} />
  );

  // A press removes its own button, so the focus moves to what comes next.
  useEffect(() => {
    if (turns === 0) return;
    const next = step.current?.querySelector('textarea') ?? step.current?.querySelector<HTMLElement>('[tabindex="-1"]');
    window.scrollTo(0, 0);
    next?.focus();
  }, [turns]);

  const part = passed.length / (asked.length + blanksInSaying);
  useEffect(() => showProgress('template', part, questionId), [part, questionId]);

  /** A draft is kept only while there is something to lose. */
  function show(next: TemplateState, isDraft: boolean): void {
    if (isDraft) draft.change({ isRecalling: false, recalled: undefined, ...next });
    else draft.drop(next);
  }

  function turn(): void {
    setLastPicked(undefined);
    setTurns(turns + 1);
  }

  function inputOf(filled: Filling, attemptId: string): WorkInputs['template'] {
    return { id: attemptId, questionId, level, choices: queryOfChoices(choicesIn(filled)), seconds: watch.seconds };
  }

  function record(filled: Filling): string {
    const attemptId = newId();
    void send(inputOf(filled, attemptId));
    return attemptId;
  }

  function pick(name: string, option: string): void {
    const next = withPick(choices, name, option);
    const filled = fillingOf(template, next);
    // The attempt is saved only at its last blank, and the learner may leave before that.
    if (open?.blank.wrong.some((one) => one.id === option))
      void save({ kind: 'miss', input: missOfBlank(questionId, filling.answer, open.blank) });
    watch.start();
    show({ choices: next, id: filled.open ? undefined : record(filled) }, filled.open !== undefined);
  }

  function recall(): void {
    show({ choices, id: id ? (saved?.id ?? id) : record(filling), isRecalling: true }, true);
    turn();
  }

  async function compare(text: string): Promise<null> {
    const attemptId = id ?? newId();
    if (text) await send({ ...inputOf(filling, attemptId), recalled: text });
    setTries(nextTry(tries, text));
    show({ choices, id: attemptId, recalled: text }, false);
    turn();
    return null;
  }

  function startAgain(event: FormEvent): void {
    event.preventDefault();
    history.replaceState(history.state, '', `/practice/${questionId}/build`);
    watch.reset(0);
    setTries(noTries);
    show({ choices: {} }, false);
    turn();
  }

  function blankStep(one: AskedBlank): ReactNode {
    const { blank, misses, isFilled } = one;
    const shown = { filling, current: one, isAnswered: isFilled || misses.length > 0 };
    return (
      <div className="template-columns">
        <div>
          <CaseFacts brief={template.brief} prompt={template.prompt} />
          <ParagraphSheet {...shown} paragraph={paragraphOf(template, filling, blank, shown.isAnswered)} />
        </div>
        <OpenBlank
          key={blank.name}
          {...shown}
          template={template}
          choices={choices}
          onPick={(option) => {
            pick(blank.name, option);
            setLastPicked(blank.name);
          }}
          onContinue={(option) => {
            if (!isFilled) pick(blank.name, option);
            turn();
          }}
        />
      </div>
    );
  }

  function finishedStep(): ReactNode {
    if (recalled !== undefined) {
      const result = { questionId, filling, recalled, tries, judged: recalled ? saved?.judged : undefined };
      return <FromMemoryResult {...result} onTries={setTries} onSayAgain={recall} />;
    }
    if (isRecalling)
      return (
        <FromMemory template={template} filling={filling} tries={tries}>
          <AnswerField
            draftName={`${questionId}.recalled`}
            seconds={answerSeconds}
            rows={6}
            onDone={compare}
            onAloud={() => compare('')}
            action={action}
            initial={refused?.text}
            refusal={refused?.message}
          >
            {fields}
          </AnswerField>
        </FromMemory>
      );
    return (
      <div className="template-columns lg:grid-cols-[minmax(0,1fr)_22rem]">
        <form
          action={action}
          onSubmit={(event) => {
            event.preventDefault();
            recall();
          }}
        >
          <ChoicesVerdict filling={filling} />
          <BuiltAnswer filling={filling} />
          {fields}
          <Actions hasEdge>
            <MainButton type="submit">Say it from memory</MainButton>
          </Actions>
        </form>
        {template.target.isModelled && <BuiltDesign template={template} filling={filling} />}
      </div>
    );
  }

  return (
    <div {...pressOnce} className="touch-manipulation">
      <EnterClicksMainButton />
      <RoundHead
        name="Template"
        about={template.title}
        isAboutLong
        place={current && placeOf(template, filling, current)}
        pieces={isSaying ? ['done'] : foreseenIn(template, filling).map((one) => pieceOf(one, one === current))}
        leave="/practice"
        isOver={!current && !isJudging}
      />
      <OtherDrafts others={id ? [] : draft.others} />
      {unused && (
        <p className="mb-3 text-sm text-muted wrap-anywhere">From your link or draft, not checked: {unused}</p>
      )}
      <div ref={step} id="step">
        {current ? blankStep(current) : finishedStep()}
      </div>
      <div className="mt-3 flex flex-wrap items-center gap-x-5 gap-y-1">
        {!isSaying && <HelpLinks questionId={questionId} current="template" />}
        <form action={`/practice/${questionId}/build`} onSubmit={startAgain} className="question-links">
          {asked[0]!.isFilled && <button type="submit">{isSaying ? 'Fill the template again' : 'Start again'}</button>}
        </form>
      </div>
    </div>
  );
}
