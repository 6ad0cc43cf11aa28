// Interviews about booking a seat, with a hearing that the test dictates.
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import type { Hearing, Rubric } from '../rubric.ts';
import { findingsOf, isOpen } from './findings.ts';
import { type CheckResult, type Interview, turnOf } from './interview.ts';
import { advance, beginInterview, type HeardMove } from './moves.ts';

export const rubric = rubricOf('booking');

const sentenceOn = (id: string): string => `On ${id.replace('?', '')}.`;
export const textOn = (...ids: string[]): string => ids.map(sentenceOn).join(' ') || 'Nothing.';

/** Of `textOn(...ids)`. An id that ends with a question mark is doubtful, and an unknown one is not heard. */
export function hearing(...ids: string[]): Hearing {
  const heard = ids.map((id) => {
    const text = sentenceOn(id);
    const start = textOn(...ids).indexOf(text);
    return { id: id.replace('?', ''), sure: !id.endsWith('?'), evidence: [{ start, end: start + text.length, text }] };
  });
  const among = (entries: readonly { id: string }[]) => heard.filter(({ id }) => entries.some((one) => one.id === id));
  return { score: 0, tooLittle: false, points: among(rubric.points), mistakes: among(rubric.mistakes), claims: [] };
}

export const begin = (...ids: string[]): Interview =>
  beginInterview(rubric, turnOf(textOn(...ids), hearing(...ids)), 'senior');

export const next: HeardMove = { kind: 'next' };
export const keep: HeardMove = { kind: 'keep' };
export const say = (...ids: string[]): HeardMove => ({ kind: 'say', text: textOn(...ids), hearing: hearing(...ids) });
export const repair = (...ids: string[]): HeardMove => ({ ...say(...ids), kind: 'repair' });
export const check = (id: string, result: CheckResult = 'yes', sentence?: number): HeardMove => ({
  kind: 'check',
  id,
  result,
  sentence,
});

export const play = (start: Interview, ...moves: HeardMove[]): Interview =>
  moves.reduce((now, move) => advance(rubric, now, move) ?? now, start);

/** For any question: skips the what-ifs, says “Yes” to each heard point without a result, and keeps the answer. */
export function finish(own: Rubric, start: Interview, results: Record<string, CheckResult> = {}): Interview {
  if (start.stage === 'end') return start;
  const id = findingsOf(own, start).find(isOpen)?.point.id ?? '';
  const moves = [next, check(id, results[id]), check(id, 'missing'), keep];
  return finish(own, moves.map((move) => advance(own, start, move)).find(Boolean), results);
}
