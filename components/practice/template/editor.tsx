'use client';
// The answer template on the design screen. The attack tests the choices at once; the server judges the learner's own
// words once they are saved. Without JavaScript it is a plain form, and the saved attempt shows the paragraph.
import Link from 'next/link';
import { useRouter } from 'next/navigation';
import { type FormEvent, type ReactNode, useActionState, useEffect, useRef, useState } from 'react';
import { DesignScreen } from '#components/design/design-screen.tsx';
import { useDesignAttack } from '#components/design/use-design-attack.ts';
import { Button } from '#components/ui/button.tsx';
import { mainButtonClass } from '#components/ui/screen.tsx';
import { useRetry } from '#components/ui/use-retry.ts';
import { useDraft } from '#lib/browser/drafts.ts';
import { newId } from '#lib/browser/storage/id.ts';
import { type Check, checkNames } from '#lib/practice/attack/design.ts';
import { aboutSeconds, clock } from '#lib/practice/clock.ts';
import { obstacleOf } from '#lib/practice/design/choices.ts';
import { type DesignWords, diagramOfDesign } from '#lib/practice/design/diagram.ts';
import { currentLockId, parseBlanks, type TypedAnswer, typedOf } from '#lib/practice/template/blanks-url.ts';
import { besideChecks, choicesOfTemplate, designOfState, type TemplateState } from '#lib/practice/template/design.ts';
import {
  assemble,
  type Blanks,
  blankNames,
  lockKind,
  speakingSeconds,
  type TemplateWords,
} from '#lib/practice/template/template.ts';
import { useStopwatch } from '../stopwatch.ts';
import { BlankFields } from './fields.tsx';
import { Paragraph } from './paragraph.tsx';

const unanswered =
  'Not saved yet: the server did not answer. Your draft is still in this browser, and this page keeps trying.';

type SaveAnswer = (
  input: TypedAnswer & {
    readonly id: string;
    readonly questionId: string;
    readonly seconds: string;
    readonly beside: Check;
  },
) => Promise<
  | { readonly kind: 'saved'; readonly id: string; readonly questionId: string }
  | { readonly kind: 'bad-input'; readonly message: string }
  | { readonly kind: 'no-such-question' | 'id-taken' }
>;

type Posted = { readonly message: string; readonly typed: Blanks };
type PostAnswer = (before: Posted | null, form: FormData) => Promise<Posted | null>;

type EditorProps = {
  readonly question: {
    readonly id: string;
    readonly useCase: string;
    readonly notesLabel: string;
    readonly words: TemplateWords;
    readonly seconds: number;
  };
  readonly designWords: DesignWords;
  /** From the address: the wizard's answer, or an earlier attempt. */
  readonly fromAddress: Blanks;
  /** The check that its words describe. */
  readonly heardCheck: Check;
  readonly isFromAddress: boolean;
  /** For a form without script. With script, the browser makes its own id. */
  readonly serverId: string;
  readonly save: SaveAnswer;
  readonly post: PostAnswer;
};

/** `id` is that of the attempt, from the first change on. Saving it twice saves one attempt. */
type TemplateDraft = TemplateState & { readonly id: string | null };

const besideOf = (check: unknown): Check => besideChecks.find((one) => one === check) ?? 'none';

/** Null also if the form says the same already. */
function draftIn({ id, typed: stored, beside }: Record<string, unknown>, shown: TypedAnswer): TemplateDraft | null {
  // Older drafts lack these blanks.
  const given = { cost: '', check: '', outage: '', ...Object(stored) };
  if (typeof id !== 'string' || blankNames.some((name) => typeof given[name] !== 'string')) return null;
  const typed = { ...given, lock: currentLockId(given.lock) };
  return blankNames.every((name) => typed[name] === shown[name]) ? null : { id, typed, beside: besideOf(beside) };
}

export function Editor(props: EditorProps): ReactNode {
  const { question, designWords, fromAddress, heardCheck, isFromAddress, serverId, save, post } = props;
  const router = useRouter();
  const [posted, postAction] = useActionState(post, null);
  const start = typedOf(posted?.typed ?? fromAddress);
  const [isHydrated, setHydrated] = useState(false);
  const [saving, setSaving] = useState(false);
  const [message, setMessage] = useState<string | null>(null);
  const watch = useStopwatch();
  const form = useRef<HTMLFormElement>(null);
  const draft = useDraft<TemplateDraft>(
    question.id,
    { id: null, typed: start, beside: besideOf(heardCheck) },
    {
      parse: (stored) => draftIn(stored, start),
      mayOpen: () => !isFromAddress,
      watch,
    },
  );
  const { typed } = draft.value;
  const design = designOfState(draft.value);
  const beside = design.check === draft.value.beside ? design.check : 'none';
  const [newAttemptId, setNewAttemptId] = useState(serverId);
  const id = draft.value.id ?? newAttemptId;

  useEffect(() => {
    setHydrated(true);
    setNewAttemptId(newId());
  }, []);

  const edit = (change: (before: TemplateState) => TemplateState): void => {
    setMessage(null);
    draft.change((before) => ({ ...change(before), id: before.id ?? (isHydrated ? newAttemptId : newId()) }));
    watch.startByTyping();
  };
  // An answer that names no lock has none, as its sentence says.
  const onType = (name: keyof TypedAnswer, value: string): void =>
    edit(({ typed, beside }) => ({ typed: { ...typed, lock: typed.lock || 'none', [name]: value }, beside }));

  const startOver = () => {
    draft.drop({ id: newId(), typed: { ...typedOf(parseBlanks({})), useCase: question.useCase }, beside: 'none' });
    setMessage(null);
    watch.reset();
    form.current?.querySelector<HTMLElement>('input[type=radio]')?.focus();
  };

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (saving) return;
    // The grader would not know of the check, and would call the lock alone wrong.
    if (beside !== 'none' && `${typed.check}${typed.reason}${typed.notes}`.trim() === '') {
      setMessage(`First say how your ${checkNames[beside]} works. Only your words are graded.`);
      return;
    }
    setSaving(true);
    setMessage(null);
    try {
      const result = await save({ ...typed, id, beside, questionId: question.id, seconds: String(watch.seconds) });
      if (result.kind === 'saved') {
        draft.drop();
        router.push(`/practice/${result.questionId}/${result.id}`);
        return;
      }
      if (result.kind === 'id-taken') {
        // Saved in another tab and then changed here, so this becomes a new attempt.
        draft.change({ id: newId() });
        setMessage('This draft was already saved in another tab. Save again to keep this version as a new attempt.');
      } else {
        setMessage(
          result.kind === 'bad-input' ? `Not saved. ${result.message}` : 'Not saved: this question no longer exists.',
        );
      }
    } catch {
      setMessage(unanswered);
    }
    setSaving(false);
  };

  useRetry(message === unanswered, () => form.current?.requestSubmit());

  const blanks = parseBlanks({ ...typed, lock: typed.lock || 'none' });
  const attack = useDesignAttack(question.id, design);
  const shown = message ?? (posted ? `Not saved. ${posted.message}` : null);
  const saveButton = (isMain: boolean): ReactNode => (
    <Button
      type="submit"
      variant={isMain ? 'primary' : 'quiet'}
      data-enter={isMain ? '' : undefined}
      className={isMain ? mainButtonClass : 'min-h-13'}
      aria-disabled={saving}
    >
      {saving ? 'Saving' : 'Save attempt'}
    </Button>
  );

  return (
    <form ref={form} action={postAction} onSubmit={submit} aria-label="Your answer in the template">
      <input type="hidden" name="id" value={id} />
      <input type="hidden" name="questionId" value={question.id} />
      <input type="hidden" name="seconds" value={watch.seconds} />
      {draft.restore && (
        <p className="mb-3 border-l-2 border-line pl-3 text-sm">
          You have an unfinished answer.{' '}
          <Button variant="plain" size="small" className="min-h-0 p-0" onClick={draft.restore}>
            Restore it
          </Button>
        </p>
      )}
      <DesignScreen
        diagram={diagramOfDesign(design, designWords)}
        choices={choicesOfTemplate(draft.value, designWords)}
        onChoose={(state) => edit(() => state)}
        sentence={<Paragraph blanks={blanks} words={question.words} />}
        attack={attack}
        obstacle={obstacleOf(design)}
        message={shown}
        otherAction={saveButton(false)}
        onward={saveButton(true)}
      >
        <noscript>
          <p className="mt-3 text-muted">
            Without JavaScript, your choices show once you save, and nothing attacks them.
          </p>
        </noscript>
        <BlankFields
          typed={typed}
          isLease={lockKind(blanks.lock) === 'lease'}
          beside={beside}
          notesLabel={question.notesLabel}
          onType={onType}
        />
        <p className="text-sm text-muted">
          Saying it takes {aboutSeconds(speakingSeconds(assemble(blanks, question.words)))}. Save it to have your
          reasons checked, or{' '}
          <Link
            href={`/practice/${question.id}/model`}
            prefetch={false}
            className="text-muted underline hover:text-ink"
          >
            skip to the strong answer
          </Link>
          .
        </p>
        <div className={`flex items-center gap-1 text-sm ${isHydrated ? '' : 'invisible'}`}>
          <span role="timer" aria-label="Time taken" className="text-muted tabular-nums">
            {clock(watch.seconds)} of {clock(question.seconds)}
          </span>
          <Button variant="plain" size="small" onClick={watch.toggle}>
            {watch.running ? 'Pause' : watch.seconds > 0 ? 'Continue' : 'Start timer'}
          </Button>
          <Button variant="plain" size="small" onClick={startOver}>
            Start over
          </Button>
        </div>
      </DesignScreen>
    </form>
  );
}
