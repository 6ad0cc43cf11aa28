import 'server-only';
import { State } from 'ts-fsrs';
import { isOwnId } from '#lib/cards/card.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { findAllStates } from '#lib/node/store/card-states.ts';

export type Seen = Memory & { readonly id: string };

/** The reviewed cards that are still asked, hardest first. */
export async function seenCards(userId: string): Promise<readonly Seen[]> {
  return [...(await findAllStates(userId))]
    .flatMap(([id, { memory, aside }]) =>
      memory.state !== State.New && !aside && (isOwnId(id) || courseCardById(id)) ? { ...memory, id } : [],
    )
    .sort((one, other) => other.lapses - one.lapses || other.difficulty - one.difficulty);
}
