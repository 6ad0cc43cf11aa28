// The browser's copy of an interview: all that it has had from the server, and on top the moves that still wait.
import { type Interview, nextTimeOf } from '#lib/practice/interview/interview.ts';
import {
  type AddressedMove,
  advance,
  advanceUnread,
  hasMove,
  type InterviewMove,
  isSpeech,
  type Press,
  type Speech,
} from '#lib/practice/interview/moves.ts';
import { refusals } from '#lib/practice/interview/wording.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { mergeInterviews } from '#lib/sync/interview.ts';
import type { Receipt } from '#lib/sync/operation.ts';
import { fetchDrafts } from './drafts/store.ts';
import { fetchJson } from './offline/fetch-json.ts';
import { outbox } from './outbox/outbox.ts';
import { save } from './save.ts';
import { newId } from './storage/id.ts';
import { serverTime } from './storage/server-time.ts';
import { makeSignal } from './storage/signal.ts';

export type InterviewAddress = Pick<AddressedMove, 'questionId' | 'attemptId'>;

/** `isUnread`: it has words that the server has not read, so its verdict is unknown. */
export type Snapshot = { readonly interview: Interview; readonly isSaved: boolean; readonly isUnread: boolean };

export type InterviewStore = {
  readonly read: () => Snapshot;
  readonly subscribe: (listener: () => void) => () => void;
  readonly press: (press: Press) => void;
  /** Resolves to null once the text is saved or waits in the outbox, or else to why it was refused. */
  readonly say: (speech: Speech) => Promise<string | null>;
  /** Takes a copy from the server, however old. */
  readonly receive: (stored: Interview) => void;
  /** Resolves to whether the server answered. */
  readonly catchUp: () => Promise<boolean>;
};

/** After this time the conversation goes on without the server. */
const maxSpeechWaitMs = 3_000;

function refusalIn(receipt: Receipt): string | null {
  if (receipt.kind === 'saved' || receipt.kind === 'kept-as-draft') return null;
  if (receipt.kind === 'unusable' && receipt.text) return receipt.text;
  return refusals[receipt.kind as keyof typeof refusals] ?? refusals['bad-input'];
}

export function openInterview(rubric: Rubric, first: Interview, address: InterviewAddress): InterviewStore {
  const changed = makeSignal();
  let saved = first;
  /** The moves whose fields are still open, since the server may ask for other words. */
  const inField = new Set<string>();
  const isOwn = ({ attemptId }: AddressedMove): boolean =>
    [address.attemptId, ...(saved.otherIds ?? [])].includes(attemptId);
  const unsent = (): readonly AddressedMove[] =>
    outbox
      .waiting()
      .flatMap((one) => (one.kind === 'move' && isOwn(one.input) && !hasMove(saved, one.input.id) ? one.input : []));
  let shownMoves: readonly AddressedMove[] = [];
  let snapshot = takeSnapshot();

  function takeSnapshot(): Snapshot {
    const moves = unsent();
    shownMoves = moves.filter(({ id }) => !inField.has(id));
    const isUnread = shownMoves.some(({ move }) => isSpeech(move));
    const interview = shownMoves.reduce((before, move) => advanceUnread(rubric, before, move) ?? before, saved);
    return { interview, isSaved: moves.length === 0, isUnread };
  }

  function show(...copies: readonly (Interview | undefined)[]): void {
    for (const copy of copies) if (copy) saved = mergeInterviews(rubric, copy, saved);
    snapshot = takeSnapshot();
    changed.emit();
  }

  async function catchUp(): Promise<boolean> {
    const reply = await fetchJson<{ interview?: Interview }>(
      `/api/attempt?question=${address.questionId}&id=${address.attemptId}`,
    );
    show(reply?.interview);
    return reply !== null;
  }

  outbox.subscribe((done) => {
    const answered = done.flatMap((one) => (one.kind === 'move' && isOwn(one.input) ? one : []));
    for (const { input, answer, waited } of answered) {
      if (answer.kind === 'kept-as-draft') void fetchDrafts(`${input.attemptId}.`);
      // The server took the field to be open, but a slow network has outlasted it. Now the words go as waiting work.
      if (!waited && isSpeech(input.move) && !inField.has(input.id) && refusalIn(answer))
        outbox.push({ kind: 'move', input, id: newId(), at: serverTime() }, { isFromCopy: true, delayMs: 0 });
    }
    if (answered.length > 0)
      return show(...answered.map(({ answer }) => ('interview' in answer ? answer.interview : undefined)));
    // Another tab has sent them, and has their receipts.
    if (shownMoves.length > 0 && unsent().length === 0) void catchUp();
  });

  function send(move: InterviewMove, id: string): Promise<Receipt | null> {
    const input = { ...address, id, at: nextTimeOf(snapshot.interview, serverTime()), move };
    const receipt = save({ kind: 'move', input }, maxSpeechWaitMs, id);
    show();
    return receipt;
  }

  function press(move: Press): void {
    if (advance(rubric, snapshot.interview, move, { id: '', at: 0 })) void send(move, newId());
  }

  async function say(speech: Speech): Promise<string | null> {
    const id = newId();
    inField.add(id);
    // The server trims it too, and a pick names the words by their hash.
    const receipt = await send({ ...speech, text: speech.text.trim() }, id);
    inField.delete(id);
    show();
    return receipt && refusalIn(receipt);
  }

  return { read: () => snapshot, subscribe: changed.subscribe, press, say, receive: show, catchUp };
}
