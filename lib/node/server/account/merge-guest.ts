// Moves a guest's work to the account that they sign in to, which may have some of the same.
import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { withoutCopies } from '#lib/node/anki/read/merge.ts';
import { moveAttempts } from '#lib/node/store/attempts.ts';
import { deleteStates, findAllStates, moveStates } from '#lib/node/store/card-states.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { transact } from '#lib/node/store/database.ts';
import { moveEvenings } from '#lib/node/store/evenings.ts';
import { moveExerciseWork } from '#lib/node/store/exercise-work.ts';
import { findFit, saveFit } from '#lib/node/store/fits.ts';
import { findLessonsRead } from '#lib/node/store/lessons-read.ts';
import { moveWins } from '#lib/node/store/level-results.ts';
import { moveMedia } from '#lib/node/store/media.ts';
import { moveNotes } from '#lib/node/store/notes.ts';
import { moveOwnCards } from '#lib/node/store/own-cards.ts';
import { movePlan } from '#lib/node/store/plans.ts';
import { movePredictions } from '#lib/node/store/predictions.ts';
import { moveQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { deleteLogs, findLogs, hasEvents, moveLogs } from '#lib/node/store/review-log.ts';
import { findRules } from '#lib/node/store/rule-changes.ts';
import { deleteUser, findProfile, lockOtherUser } from '#lib/node/store/users.ts';
import { storeEvents } from '../cards/card-log.ts';
import { storeReading } from '../lessons/reading.ts';

/** A card that both have is folded again from both logs. So is every card if the weights differ. */
async function mergeLogs(guest: Transaction, account: Transaction): Promise<void> {
  const [rules, known] = [await findRules(account), await findAllStates(account)];
  const hasSameRules = isDeepStrictEqual(rules, await findRules(guest));
  const cardIds = [...(await findAllStates(guest)).keys()].filter((id) => !hasSameRules || known.has(id));
  const [moved, kept] = [await findLogs(guest, cardIds), await findLogs(account, cardIds)];
  await deleteLogs(guest, cardIds);
  await deleteStates(guest, cardIds);
  await moveLogs(guest, account);
  await moveStates(guest, account);
  const changes = [...moved].map(([cardId, events]) => {
    const log = kept.get(cardId) ?? [];
    return { cardId, log, added: withoutCopies(events, log) };
  });
  await storeEvents(account, changes, rules);
}

/** Deletes the guest afterwards. Does nothing if the first user is not a guest. */
export async function mergeGuest(guestId: string, accountId: string): Promise<void> {
  if (guestId === accountId) return;
  await transact(accountId, async (account) => {
    const guest = await lockOtherUser(account, guestId);
    if (!(await findProfile(guest))?.guest) return;
    // An account that has reviews keeps its parameters, because the guest's were not tested on them.
    if (!(await hasEvents(account)) && !(await findFit(account))) await saveFit(account, await findFit(guest));
    await mergeLogs(guest, account);
    for (const [slug, at] of await findLessonsRead(guest)) await storeReading(account, slug, at);
    await moveOwnCards(guest, account);
    await moveMedia(guest, account);
    await moveNotes(guest, account);
    await moveQuizAnswers(guest, account);
    await moveAttempts(guest, account);
    await movePredictions(guest, account);
    await moveWins(guest, account);
    await moveExerciseWork(guest, account);
    await movePlan(guest, account);
    await moveEvenings(guest, account);
    await deleteUser(guest);
  });
}
