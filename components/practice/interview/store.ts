// The browser's copy of an interview. A press shows at once and is sent until the server has it. Speech waits for the server to hear it.
import type { Interview, Subject } from '#lib/practice/interview/interview.ts';
import { advance, type Move, type MoveResult, type Press, type SentMove } from '#lib/practice/interview/moves.ts';
import { refusals } from '#lib/practice/interview/wording.ts';

export type Snapshot = {
  readonly interview: Interview;
  readonly isSaved: boolean;
  readonly trouble: keyof typeof refusals | null;
};

export type Store = {
  readonly read: () => Snapshot;
  readonly subscribe: (listener: () => void) => () => void;
  readonly press: (press: Press) => void;
  /** Resolves to null once the text is saved, or else to the reason. */
  readonly say: (text: string, threat?: string) => Promise<string | null>;
};

const RETRY_MS = 3_000;

export function createStore(subject: Subject, first: Interview, send: (sent: SentMove) => Promise<MoveResult>): Store {
  let snapshot: Snapshot = { interview: first, isSaved: true, trouble: null };
  let unsent: readonly SentMove[] = [];
  let lastSpeech: SentMove | null = null;
  let isSaying = false;
  let sending = Promise.resolve();
  let retry: ReturnType<typeof setTimeout> | undefined;
  const listeners = new Set<() => void>();

  function show(change: Partial<Snapshot>): void {
    snapshot = { ...snapshot, ...change, isSaved: unsent.length === 0 };
    for (const listener of listeners) listener();
  }

  function numbered(move: Move): SentMove {
    return { id: crypto.getRandomValues(new Uint32Array(2)).join('-'), version: snapshot.interview.version, move };
  }

  function receive(result: MoveResult): void {
    // Later presses were based on a refused one.
    unsent = result.kind === 'saved' ? unsent.slice(1) : [];
    const interview = 'interview' in result && unsent.length === 0 ? result.interview : snapshot.interview;
    show({ interview, trouble: result.kind === 'saved' ? null : result.kind });
  }

  async function sendPresses(): Promise<void> {
    clearTimeout(retry);
    try {
      while (unsent[0]) receive(await send(unsent[0]));
    } catch {
      show({ trouble: 'offline' });
      retry = setTimeout(flush, RETRY_MS);
    }
  }

  function flush(): Promise<void> {
    sending = sending.then(sendPresses);
    return sending;
  }

  function press(move: Press): void {
    const interview = isSaying ? null : advance(subject, snapshot.interview, move);
    if (!interview) return;
    unsent = [...unsent, numbered(move)];
    show({ interview });
    void flush();
  }

  async function sendSpeech(speech: SentMove): Promise<string | null> {
    const hadPresses = unsent.length > 0;
    await flush();
    if (hadPresses && snapshot.trouble) return refusals[snapshot.trouble];
    const result = await send(speech).catch(() => null);
    if (result && 'interview' in result) receive(result);
    return result?.kind === 'saved' ? null : refusals[result?.kind ?? 'offline'];
  }

  async function say(text: string, threat: string | null = null): Promise<string | null> {
    const speech = numbered({ kind: 'say', text, threat });
    // A retry keeps its id, because the server may have saved the first try.
    if (lastSpeech?.version !== speech.version || lastSpeech.move.kind !== 'say' || lastSpeech.move.text !== text) {
      lastSpeech = speech;
    }
    isSaying = true;
    const refusal = await sendSpeech(lastSpeech);
    isSaying = false;
    return refusal;
  }

  function subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }

  return { read: () => snapshot, subscribe, press, say };
}
