// Cheap texts that change whenever the rows behind a cached result do. Each sums up several tables in one statement.
import { connect } from '../database.ts';
import { notImported } from '../review-log.ts';
import { countWhere, inMs, storedTime, total } from '../sql.ts';

const from = (table: string, value: string, where = 'true'): string =>
  `(SELECT ${value} FROM ${table} WHERE userId = :userId AND ${where})`;

const gradesToday = from('ReviewLog', 'count(*)', `at >= :since AND kind IN ('grade', 'undo') AND ${notImported}`);

const selectProgress = `SELECT ${[
  // A card's version counts the rows of its log.
  from('CardState', `concat_ws(' ', ${total('version')} - ${gradesToday}, ${countWhere('aside')})`),
  from('Attempt', `string_agg(concat(ticked, mistakes), ',')`),
  from('Evening', total('length(steps)')),
  from('ExerciseWork', 'count(reviewedAt) + count(passedAt)'),
  from('Fit', 'at'),
  ...['LessonRead', 'LevelResult', 'OwnCard', 'Prediction', 'QuizAnswer'].map((table) => from(table, 'count(*)')),
]}`;

/** Changes with everything that the planner reads, except the grades from `since` on. */
export async function findProgressStamp(userId: string, since: number): Promise<string> {
  return JSON.stringify(await (await connect(userId)).query(selectProgress, { userId, since: storedTime(since) }));
}

const selectDeck = `SELECT ${Object.entries({
  // A fit changes memories, but not their versions.
  CardState: `${total('version')}, ${total('stability')}`,
  OwnCard: `sum(cast(${inMs('changedAt')} AS bigint)),
    ${total('octet_length(front) + octet_length(back) + octet_length(tags)')}`,
  Note: `max(changedAt), ${total('length(text)')}`,
  Fit: 'max(at)',
  LessonRead: 'max(at)',
}).map(([table, sums]) => from(table, `concat_ws(' ', count(*), ${sums})`))}`;

/** Changes with a learner's cards, reviews, notes, weights and lessons. */
export async function findDeckStamp(userId: string): Promise<string> {
  return (await (await connect(userId)).query(selectDeck, { userId })).join();
}
