// Copies the request for the learner's own chat, and takes its reply.
import { type FormEvent, type ReactNode, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { TextArea } from '#components/sync/text-area.tsx';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';
import { readDraft } from '#lib/browser/drafts/store.ts';
import { useDraft } from '#lib/browser/drafts/use-draft.ts';
import { answerIdIn, answerIdOf } from '#lib/practice/interview/own-words.ts';
import { maxReply, readingRequest } from '#lib/practice/model/request.ts';
import { limitsLink } from '../verdict/parts.tsx';
import type { LiveInterview } from './use-interview.ts';

const hints = {
  Ready: 'It copies your answer, to paste into any AI chat.',
  Copied: 'Copied. Paste it into your AI chat.',
  Selected: 'The text is selected. Copy it into your AI chat.',
  Edited: 'Copied, without your new answer. To include it, send it and copy again.',
} as const;

/** Null while the field is closed. */
type ReplyDraft = { readonly reply: string | null };
const parse = ({ reply }: Record<string, unknown>): ReplyDraft | null => (typeof reply === 'string' ? { reply } : null);

/** With `limits`, it is a link at the end of that line. */
type Props = { live: LiveInterview; prompt: string; limits?: string; onRead: () => void };

export function SecondOpinion({ live, prompt, limits, onRead }: Props): ReactNode {
  const [text, setText] = useState('');
  const [outcome, setOutcome] = useState<keyof typeof hints>('Ready');
  // A phone may reload the page while the learner is in their chat. Copying again would overwrite the reply.
  const { value, change, drop } = useDraft<ReplyDraft>(
    `${live.attemptId}.chat`,
    { reply: null },
    { parse, textOf: ({ reply }) => reply ?? '' },
  );
  const shown = useRef<HTMLPreElement>(null);
  const answerId = answerIdOf(live.interview);

  async function copy(): Promise<void> {
    // Over plain HTTP, only text that is on the page can be copied.
    flushSync(() => setText(readingRequest(live.rubric, prompt, live.interview, 'chat').prompt));
    const copied = await copyTextOf(shown.current!);
    setOutcome(copied === 'Copied' && readDraft(`${live.attemptId}.repair`) ? 'Edited' : copied);
    flushSync(() => change({ reply: '' }));
    if (copied !== 'Copied') return;
    shown.current?.parentElement?.scrollIntoView({ block: 'nearest' });
    setText('');
  }

  async function send(reply: string): Promise<string | null> {
    if (reply === '') return 'Paste your chat’s reply first.';
    if (reply.length > maxReply) return 'This is too long. Paste only your chat’s last reply.';
    const refusal = await live.say({ kind: 'paste', text: reply, answerId: answerIdIn(reply, live.interview) });
    if (refusal) return refusal;
    drop({ reply: null });
    setText('');
    setOutcome('Ready');
    onRead();
    return null;
  }

  return (
    <div className={limits ? undefined : 'my-4 print:hidden'}>
      {limits && `${limits} `}
      <Button {...limitsLink} onClick={copy}>
        Get a second opinion
      </Button>
      <p aria-live="polite" className="mt-2 text-sm text-muted">
        {hints[outcome]}
      </p>
      {text && (
        <pre
          ref={shown}
          translate="no"
          className={
            outcome === 'Selected' ? 'mt-2 text-sm whitespace-pre-wrap wrap-anywhere' : 'sr-only whitespace-pre-wrap!'
          }
        >
          {text}
        </pre>
      )}
      {value.reply !== null && (
        <ReplyForm answerId={answerId} reply={value.reply} onChange={(reply) => change({ reply })} onSend={send} />
      )}
    </div>
  );
}

type FormProps = {
  answerId: string;
  reply: string;
  onChange: (reply: string) => void;
  onSend: (reply: string) => Promise<string | null>;
};

/** Not an `AnswerField`, since the step above has the screen's main button. */
function ReplyForm({ answerId, reply, onChange, onSend }: FormProps): ReactNode {
  const id = useId();
  const [refused, setRefused] = useState<{
    readonly answerId: string;
    readonly reply: string;
    readonly reason: string | null;
  }>();
  const [isSending, setSending] = useState(false);

  async function submit(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault();
    if (isSending) return;
    setSending(true);
    setRefused({ answerId, reply, reason: await onSend(reply.trim()) });
    setSending(false);
  }

  return (
    <form onSubmit={submit} className="mt-3 max-w-[46rem]">
      <label htmlFor={id} className="text-[0.9375rem] font-medium">
        Your chat’s reply
      </label>
      <TextArea
        id={id}
        rows={3}
        value={reply}
        spellCheck={false}
        placeholder="Paste it here"
        onChange={({ target }) => onChange(target.value)}
        className="field mt-1 block w-full px-3.5 py-3 placeholder:text-muted"
      />
      <p role="alert" className="border-l-2 border-ink pl-3 not-empty:mt-2">
        {refused?.reply === reply && refused.answerId === answerId && refused.reason}
      </p>
      <Button type="submit" aria-disabled={isSending} className="mt-2">
        {isSending ? 'Saving…' : 'Use this reply'}
      </Button>
    </form>
  );
}
