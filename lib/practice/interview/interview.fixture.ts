// Interviews about booking a seat, with a hearing that the test dictates.
import { targetOf } from '#content/attacks.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import type { Hearing } from '../rubric.ts';
import { type Subject, subjectOf } from './interview.ts';

export const rubric = rubricOf('booking');
export const subject: Subject = subjectOf(rubric, targetOf('booking'));

/** An id that ends with a question mark is doubtful. */
export function hearing(...ids: string[]): Hearing {
  const heard = ids.map((id) => ({ id: id.replace('?', ''), sure: !id.endsWith('?'), evidence: [] }));
  const among = (entries: readonly { id: string }[]) => heard.filter(({ id }) => entries.some((one) => one.id === id));
  return { score: 0, tooLittle: false, points: among(rubric.points), mistakes: among(rubric.mistakes) };
}
