'use client';
// The template: fill its blanks one by one, say the answer from memory, and compare. The last blank saves the attempt,
// and the recalled words are added to it.
import { type FormEvent, type ReactNode, useActionState, useEffect, useRef, useState } from 'react';
import { OtherDrafts } from '#components/sync/other-drafts.tsx';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, MainLink, mainButtonClass } from '#components/ui/screen.tsx';
import { useDraft, useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { save } from '#lib/browser/save.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { parseChoices, queryOfChoices, type TemplateChoices, withPick } from '#lib/practice/template/address.ts';
import { openedChoices, unusedWordsIn } from '#lib/practice/template/former.ts';
import { type AnswerTemplate, choicesIn, type Filling, fillingOf } from '#lib/practice/template/template.ts';
import { AnswerField } from '../interview/answer-field.tsx';
import { useStopwatch } from '../stopwatch.ts';
import { BuiltAnswer, BuiltDesign, ChoicesVerdict } from './built-answer.tsx';
import { HiddenFields, OpenBlank } from './open-blank.tsx';
import { Comparison, Recall } from './recall.tsx';

export type RefusedRecall = { readonly message: string; readonly text: string } | null;

/** `id` is that of the attempt, once it is saved. */
export type TemplateState = {
  readonly choices: TemplateChoices;
  readonly id?: string | undefined;
  readonly isRecalling?: boolean;
  readonly recalled?: string | undefined;
};

type Props = {
  readonly template: AnswerTemplate;
  /** From the address or a saved attempt. */
  readonly given: TemplateState;
  /** The attempt's id for a form without script. */
  readonly serverId: string;
  readonly post: (before: RefusedRecall, form: FormData) => Promise<RefusedRecall>;
};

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

const columnsClass = 'grid grid-cols-1 items-start gap-x-14 gap-y-3 lg:grid-cols-[minmax(0,1fr)_26rem]';

export function Editor({ template, given, serverId, post }: Props): ReactNode {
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
    watch,
  });
  const [refused, action] = useActionState(post, null);
  const [presses, setPresses] = useState(0);
  const [savedId, setSavedId] = useState<string>();
  const step = useRef<HTMLDivElement>(null);

  const { choices, id, isRecalling, recalled } = draft.value;
  const showsRecall = useDrafts(`${questionId}.recalled`).length > 0 && isRecalling === true;
  if (showsRecall !== holdsRecall) setHoldsRecall(showsRecall);
  const filling = fillingOf(template, choices);
  const { open } = filling;
  const unused = unusedWordsIn(choices, choicesIn(filling));
  const fields = (
    <HiddenFields values={{ id: id ?? serverId, questionId, level, choices: queryOfChoices(choicesIn(filling)) }} />
  );

  // A press removes its own button, so the focus moves to what comes next.
  const block = open ? 'nearest' : 'start';
  useEffect(() => {
    if (presses === 0) return;
    step.current?.querySelector<HTMLElement>('[tabindex="-1"], textarea')?.focus({ preventScroll: true });
    step.current?.scrollIntoView({ block });
  }, [presses, block]);

  // A reload then opens the saved attempt.
  useEffect(() => {
    if (id && id === savedId) history.replaceState(history.state, '', `/practice/${questionId}/${id}`);
  }, [id, savedId, questionId]);

  /** A draft is kept only while there is something to lose. */
  function show(next: TemplateState, isDraft: boolean): void {
    if (isDraft) draft.change({ isRecalling: false, recalled: undefined, ...next });
    else draft.drop(next);
    setPresses(presses + 1);
  }

  function record(filled: Filling, attemptId = newId(), words?: string): string {
    const input = {
      id: attemptId,
      questionId,
      level,
      choices: queryOfChoices(choicesIn(filled)),
      seconds: watch.seconds,
    };
    void save({ kind: 'template', input: { ...input, ...(words && { recalled: words }) } }).then(
      (receipt) => receipt?.kind === 'saved' && setSavedId(attemptId),
    );
    return attemptId;
  }

  function pick(name: string, option: string): void {
    const next = withPick(choices, name, option);
    const filled = fillingOf(template, next);
    // The attempt is saved only at its last blank, and the learner may leave before that.
    const point = open?.blank.wrong.find((one) => one.id === option)?.point;
    if (point) void save({ kind: 'miss', input: { kind: 'point', id: point, of: questionId } });
    watch.startByTyping();
    show({ choices: next, id: filled.open ? undefined : record(filled) }, filled.open !== undefined);
  }

  async function compare(text: string): Promise<null> {
    show({ choices, id: record(filling, id, text), recalled: text }, false);
    return null;
  }

  function startAgain(event: FormEvent): void {
    event.preventDefault();
    history.replaceState(history.state, '', `/practice/${questionId}/build`);
    watch.reset(0);
    show({ choices: {} }, false);
  }

  function finishedStep(): ReactNode {
    if (recalled)
      return (
        <>
          <Comparison filling={filling} recalled={recalled} />
          <Actions>
            <MainLink href="/practice">All questions</MainLink>
          </Actions>
        </>
      );
    if (isRecalling)
      return (
        <Recall template={template} filling={filling}>
          <AnswerField
            draftName={`${questionId}.recalled`}
            seconds={null}
            rows={6}
            button="Compare"
            onDone={compare}
            action={action}
            initial={refused?.text}
            refusal={refused?.message}
          >
            {fields}
          </AnswerField>
        </Recall>
      );
    return (
      <div className={columnsClass}>
        <form
          action={action}
          onSubmit={(event) => {
            event.preventDefault();
            show({ choices, id: id ?? record(filling), isRecalling: true }, true);
          }}
        >
          <ChoicesVerdict filling={filling} />
          <BuiltAnswer filling={filling} />
          {fields}
          <Actions>
            <Button type="submit" variant="primary" data-enter="" className={mainButtonClass}>
              Say it from memory
            </Button>
          </Actions>
        </form>
        {template.target.isModelled && <BuiltDesign template={template} filling={filling} />}
      </div>
    );
  }

  return (
    <div {...pressOnce} className="touch-manipulation">
      <EnterClicksMainButton />
      <OtherDrafts others={id ? [] : draft.others} />
      {unused && (
        <p className="mb-3 text-sm text-muted wrap-anywhere">From your link or draft, not checked: {unused}</p>
      )}
      <div className={open && columnsClass}>
        {open && <BuiltAnswer filling={filling} />}
        <div ref={step} id="step" className="scroll-my-4 border-line max-lg:border-t max-lg:pt-3">
          {open ? (
            <OpenBlank
              key={`${open.blank.name} ${open.misses.length}`}
              template={template}
              filling={filling}
              open={open}
              choices={choices}
              hasPicked={presses > 0}
              onPick={(option) => pick(open.blank.name, option)}
            />
          ) : (
            finishedStep()
          )}
        </div>
      </div>
      {filling.asked[0]!.isFilled && (
        <form action={`/practice/${questionId}/build`} onSubmit={startAgain}>
          <Button type="submit" variant="plain" size="small" className="mt-4 px-0!">
            Start again
          </Button>
        </form>
      )}
    </div>
  );
}
