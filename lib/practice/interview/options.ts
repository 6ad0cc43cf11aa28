// The test for a doubtful point, mistake or reply: its follow-up, with one right option among plausible wrong ones.
import { hashOf } from '#lib/seeded-random.ts';
import { closersOf, type Gap, isMistake } from '../rubric.ts';
import type { Turn } from './interview.ts';

export type NumberOption = { readonly value: number; readonly text: string };

export const rightOption = 0;

/** In an order that is fixed for one attempt, and tells nothing. */
export function optionsOf({ id, right, wrong }: Gap, attemptId: string): readonly NumberOption[] {
  const rankOf = ({ value }: NumberOption): number => hashOf(`${value}${id}${attemptId}`);
  return [right, ...wrong].map((text, value) => ({ value, text })).sort((one, two) => rankOf(one) - rankOf(two));
}

/** Null if there is no such option, or the learner has picked already. A reply to a mistake is right if it mends it. */
export function withPick(turn: Turn, gap: Gap, option: number, isReply: boolean): Turn | null {
  if (option > gap.wrong.length || gap.id in (turn.picks ?? {})) return null;
  const isRight = option === rightOption;
  const [id, said] = isReply ? [closersOf(gap)[0]!, isRight] : [gap.id, isMistake(gap) !== isRight];
  return { ...turn, corrections: { ...turn.corrections, [id]: said }, picks: { ...turn.picks, [gap.id]: option } };
}
