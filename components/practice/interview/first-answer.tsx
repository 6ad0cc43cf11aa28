'use client';
// The field for the first answer. Without script it is a plain form.
import { useRouter } from 'next/navigation';
import { useActionState } from 'react';
import { refreshMe } from '#lib/browser/me.ts';
import { refusals } from '#lib/practice/interview/wording.ts';
import { AnswerField } from './answer-field.tsx';

type SpokenAnswer = { id: string; questionId: string; text: string; seconds: number };
type Posted = { readonly message: string; readonly text: string } | null;

type Props = Omit<SpokenAnswer, 'text'> & {
  readonly save: (answer: SpokenAnswer) => Promise<{ kind: 'saved'; href: string } | { kind: keyof typeof refusals }>;
  readonly post: (before: Posted, form: FormData) => Promise<Posted>;
};

export function FirstAnswer({ id, questionId, seconds, save, post }: Props) {
  const router = useRouter();
  const [posted, action] = useActionState(post, null);

  async function send(text: string, taken: number): Promise<string | null> {
    const result = await save({ id, questionId, text, seconds: taken });
    if (result.kind !== 'saved') return refusals[result.kind];
    refreshMe();
    router.push(result.href);
    return null;
  }

  return (
    <AnswerField
      draftName={`${questionId}.spoken`}
      seconds={seconds}
      rows={7}
      onDone={send}
      action={action}
      initial={posted?.text}
      refusal={posted?.message}
    >
      <input type="hidden" name="id" value={id} />
      <input type="hidden" name="questionId" value={questionId} />
    </AnswerField>
  );
}
