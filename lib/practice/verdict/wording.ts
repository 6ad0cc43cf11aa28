// The verdict's own sentences.
import { titled } from '../attack/design.ts';
import { inWords, numberInWords } from '../interview/wording.ts';
import {
  isFromMemory,
  isQuestion,
  type JudgedAnswer,
  type JudgedPoint,
  needOf,
  tasksOf,
  type VerdictTask,
} from './needs.ts';

export const inSentence = (label: string): string => label.replace(/^./, (first) => first.toLowerCase());

export const allOf = (count: number, noun: string): string =>
  count === 2 ? `both ${noun}s` : `all ${inWords(count, noun)}`;

/** It praises a pick, or what a language model has read, and never the grader's guess. */
export function goodLineOf(answer: JudgedAnswer): string | undefined {
  const picks = answer.points.filter(({ by, result }) => by === 'pick' && result !== 'no-lock');
  const isAllRight = answer.points.every(({ result }) => result === 'right' || result === 'no-lock');
  if (isAllRight && picks.length > 1) return `${titled(allOf(picks.length, 'pick'))} were right.`;
  // Above a wrong pick, “Good pick” would seem to praise that one.
  const right = picks.filter(({ result }) => result === 'right').length;
  const judged = picks.filter(({ result }) => result !== 'other').length;
  if (right > 0 && picks.some(({ result }) => result === 'flawed'))
    return `${titled(numberInWords(right))} of ${inWords(judged, judged < picks.length ? 'judged pick' : 'pick')} ${right === 1 ? 'was' : 'were'} right.`;
  if (right > 1 && right === judged) return `${titled(inWords(right, 'pick'))} were right.`;
  // After a template, a tick would stand above words that were just typed, and seem to praise those.
  const isGood = (point: JudgedPoint): boolean =>
    point.result === 'right' && ['pick', 'reading'].includes(point.by) && needOf(answer, point) !== 'add';
  const [best] = answer.points.filter(isGood).toSorted((one, two) => two.weight - one.weight);
  return best && `Good ${best.by === 'reading' ? 'point' : 'pick'}: ${inSentence(best.label)}.`;
}

/** How far the learner's own check of an answer from memory or of a later try has come, or how it has ended. */
export function selfCheckOf(answer: JudgedAnswer): { readonly line: string; readonly place?: string } {
  const { points, earlier } = answer;
  const total = points.length;
  const open = points.filter((point) => isQuestion(needOf(answer, point)));
  const confirmed = points.filter(({ said }) => said).length;
  if (open[0]) {
    const checked = points.filter(({ isCheckedNow }) => isCheckedNow).length;
    const [done, all] = isFromMemory(answer) ? [points.indexOf(open[0]), total] : [checked, checked + open.length];
    return { line: `Check your ${earlier ? 'new' : 'own'} answer`, place: `${done + 1} of ${all}` };
  }
  return { line: `You confirmed ${confirmed === total ? allOf(total, 'part') : `${confirmed} of ${total} parts`}.` };
}

/** `opening` stands before the verb of a fix. */
export function headingOf(
  { earlier }: JudgedAnswer,
  { point: { topic, way, by }, need }: VerdictTask,
  opening?: string,
): string {
  // “Did you say how …?” would earn a Yes for any method, and no pick follows a later try.
  if (need === 'confirm' || (need === 'ask' && by !== 'template' && earlier !== undefined))
    return `Did your ${earlier === undefined ? 'first' : 'new'} answer say this?`;
  // The learner has just picked it in a follow-up, and would take the question to be about that.
  if (need === 'ask' && by === 'pick') return `Did your first answer say ${topic}?`;
  if (need === 'ask') return `Did you say ${topic}?`;
  const verb = need === 'add' && way?.flaw ? 'fix' : need;
  return `${opening ? `${opening} ${verb}` : titled(verb)} ${topic}.`;
}

/** For a list of attempts. */
export function summaryOf(answer: JudgedAnswer): string {
  const [task] = tasksOf(answer);
  if (task) return isQuestion(task.need) ? 'It has a question for you' : headingOf(answer, task).slice(0, -1);
  if (answer.points.some(({ result }) => result === 'other')) return 'Not fully judged';
  return answer.points.some(({ wasMissed }) => wasMissed) ? 'Fixed in a later try' : 'No pick was wrong';
}

/** The one line on what was checked. `reader` has read the words of this try. */
export function limitsOf(answer: JudgedAnswer, reader?: string): string {
  const { text, earlier } = answer;
  if (reader) return `${reader.replace(/^your/, 'Your')} read your words. It can be wrong.`;
  if (text === '') return 'We checked only your picks.';
  if (isFromMemory(answer)) return 'We cannot judge your words, so you check them.';
  return earlier === undefined
    ? 'We checked your picks, not your words.'
    : 'We looked for the parts of a full answer, but did not judge your words.';
}

/** For a quotation that only reminds the learner of their words. */
export function clipped(text: string, maxWords: number): string {
  const words = text.split(/\s+/);
  return words.length > maxWords ? `${words.slice(0, maxWords).join(' ')} …` : text;
}
