'use client';
// The field for the first answer. Without script it is a plain form.
import { useRouter } from 'next/navigation';
import { useActionState, useEffect, useState } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { refreshMe } from '#lib/browser/me.ts';
import { fetchJson } from '#lib/browser/offline/fetch-json.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { answerSeconds } from '#lib/practice/clock.ts';
import { refusals } from '#lib/practice/interview/wording.ts';
import { UnusedDrafts } from '../unused-drafts.tsx';
import { AnswerField } from './answer-field.tsx';

export type SpokenAnswer = { id: string; questionId: string; text: string; seconds: number; isAloud: boolean };
type Posted = { readonly message: string; readonly text: string } | null;

type Props = Pick<SpokenAnswer, 'id' | 'questionId'> & {
  /** Of the latest answer to this question when the page was rendered. */
  readonly latestHref: string | undefined;
  readonly save: (answer: SpokenAnswer) => Promise<{ kind: 'saved'; href: string } | { kind: keyof typeof refusals }>;
  readonly post: (before: Posted, form: FormData) => Promise<Posted>;
};

export function FirstAnswer({ id, questionId, latestHref, save, post }: Props) {
  const router = useRouter();
  const [posted, action] = useActionState(post, null);
  const [newerHref, setNewerHref] = useState<string>();
  useEffect(
    () =>
      onChange(async () => {
        const reply = await fetchJson<{ href?: string }>(`/api/attempt?question=${questionId}`);
        if (reply?.href && reply.href !== latestHref) setNewerHref(reply.href);
        return reply !== null;
      }),
    [questionId, latestHref],
  );

  async function send(text: string, taken: number): Promise<string | null> {
    const result = await save({ id, questionId, text, seconds: taken, isAloud: text === '' });
    if (result.kind !== 'saved') return refusals[result.kind];
    refreshMe();
    router.push(result.href);
    return null;
  }

  return (
    <>
      <UnusedDrafts prefix={`${questionId}.unused`} />
      <AnswerField
        draftName={`${questionId}.spoken`}
        seconds={answerSeconds}
        rows={7}
        news={
          newerHref && (
            <>
              Answered elsewhere.{' '}
              <Anchor href={newerHref} className="py-3 underline underline-offset-4">
                Open that answer
              </Anchor>
            </>
          )
        }
        onDone={send}
        onAloud={(taken) => send('', taken)}
        action={action}
        initial={posted?.text}
        refusal={posted?.message}
      >
        <input type="hidden" name="id" value={id} />
        <input type="hidden" name="questionId" value={questionId} />
      </AnswerField>
    </>
  );
}
