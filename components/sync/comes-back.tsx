'use client';
// The promise after a mistake. It holds while the miss waits in the outbox, and goes if the server refuses the miss.
import { type ReactNode, useSyncExternalStore } from 'react';
import { type Answered, outbox } from '#lib/browser/outbox/outbox.ts';

const refused = new Set<string>();
let isListening = false;

function nameOf(sent: Answered): string | null {
  if (sent.kind === 'code-review') return sent.input.exercise;
  if (sent.kind !== 'miss') return null;
  return 'of' in sent.input ? sent.input.of : sent.input.id;
}

function noteRefusals(done: readonly Answered[]): void {
  for (const sent of done) {
    const name = nameOf(sent);
    if (name === null) continue;
    if (sent.answer.kind === 'saved') refused.delete(name);
    else refused.add(name);
  }
}

function subscribe(onChange: () => void): () => void {
  // It never stops, since the end of a round repeats the promises of questions that have left the screen.
  if (!isListening) outbox.subscribe(noteRefusals);
  isListening = true;
  return outbox.subscribe(onChange);
}

/** `ids` name the missed questions, demo or exercise. A broken promise keeps its room, so that nothing jumps. */
export function ComesBack({ ids, subject = 'It' }: { ids: readonly string[]; subject?: string }): ReactNode {
  const isRefused = useSyncExternalStore(
    subscribe,
    () => ids.some((id) => refused.has(id)),
    () => false,
  );
  return (
    <span className={isRefused ? 'invisible' : undefined}>
      {`${subject} ${ids.length === 1 ? 'comes' : 'come'} back in your cards.`}
    </span>
  );
}
