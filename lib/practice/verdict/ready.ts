// “Ready” needs right picks and a Yes for each deciding sentence, on two days. On the earlier day a later try can mend
// a miss. On the later day only the first try counts.
import { findingsOf, isOpen, mistakeIn, mistakesOf } from '../interview/findings.ts';
import { firstTryOf, type Interview, isSaidAloud } from '../interview/interview.ts';
import { confirmationOn } from '../interview/said.ts';
import { alwaysAsked } from '../interview/was-enough.ts';
import { inWords } from '../interview/wording.ts';
import { isAbove, type Level, type Point, type Rubric } from '../rubric.ts';
import { judgedAnswerOf } from './judged.ts';
import { isQuestion, type JudgedAnswer, tasksOf } from './needs.ts';

/** The points of the learner's level that they had not been taught, and did not bring up. */
export const unlearntIn = ({ points }: Rubric, { level }: Interview, answer: JudgedAnswer): readonly Point[] =>
  points.filter((point) => !isAbove(point.level, level) && !answer.points.some(({ id }) => id === point.id));

/** Any other question can only find a gap, so it may stay open. */
const lacksYes = (answer: JudgedAnswer): boolean =>
  tasksOf(answer).some(({ point, need }) => isQuestion(need) && (point.decides > 0 || point.wasMissed));

export const isUnproven = ({ dismissals, hasSeenWays }: Interview): boolean =>
  hasSeenWays ?? dismissals.some(({ of }) => of === 'flaw');

/** `unasked`: a point was untaught, or above the level of that time. `unproven`: it rests on the learner's own word. */
export type Shortfall = 'flaw' | 'left-out' | 'open' | 'aloud' | 'unconfirmed' | 'unasked' | 'unproven' | 'another-way';

/** Why the first try is not enough for the later day. Null if it is. */
export function shortfallOf(rubric: Rubric, interview: Interview): Shortfall | null {
  const first = firstTryOf(interview);
  const findings = findingsOf(rubric, first);
  if (findings.some(mistakeIn) || (first !== interview && mistakesOf(rubric, interview).length > 0)) return 'flaw';
  const answer = judgedAnswerOf(rubric, first, findings);
  const hasOpen = findings.some(isOpen);
  if (tasksOf(answer).some(({ need }) => need === 'add')) return 'left-out';
  if (hasOpen && interview.stage !== 'end') return 'open';
  if (isSaidAloud(interview.answer)) return 'aloud';
  // An attempt from before the Yes may have been said again since, and its verdict asks about the latest words.
  const hasItsYes = !interview.needsYes && confirmationOn(interview, { id: alwaysAsked })?.said;
  if (lacksYes({ ...answer, points: answer.points.filter(({ id }) => !hasItsYes || id !== alwaysAsked) }))
    return 'unconfirmed';
  if (hasOpen || unlearntIn(rubric, first, answer).length > 0) return 'unasked';
  if (isUnproven(interview)) return 'unproven';
  return answer.points.some(({ result }) => result === 'other') ? 'another-way' : null;
}

/** The latest try leaves nothing to fix or to confirm. Of the untaught points, only a deciding one is needed. */
export function isCovered(
  rubric: Rubric,
  interview: Interview,
  answer: JudgedAnswer = judgedAnswerOf(rubric, interview),
): boolean {
  return (
    interview.stage === 'end' &&
    answer.text !== '' &&
    tasksOf(answer).every(({ need }) => isQuestion(need)) &&
    unlearntIn(rubric, interview, answer).every(({ id }) => !rubric.deciding.includes(id)) &&
    !lacksYes(answer) &&
    !isUnproven(interview)
  );
}

/** Whether it is enough for the earlier day. */
export function isNearlyReady(rubric: Rubric, interview: Interview): boolean {
  const answer = judgedAnswerOf(rubric, interview);
  const isJudged = answer.points.every(({ result }) => result !== 'other');
  return (isJudged && isCovered(rubric, interview, answer)) || shortfallOf(rubric, interview) === null;
}

/** What the other attempts mean for one whose first try is enough. `level` is the learner's level of today. */
export type ReadyOutlook = {
  /** It is `replaced` once a later attempt counts. */
  readonly state: 'ready' | 'nearly' | 'replaced';
  readonly level: Level;
  readonly isOfToday: boolean;
  readonly todayStart: number;
};

/** A second try lets the learner check an unjudged point themselves. After a No there, only new picks can settle it. */
export const canCheckUnjudged = (interview: Interview, { isOfToday }: ReadyOutlook): boolean =>
  isOfToday && interview.repairs.length === 0 && !isSaidAloud(interview.answer) && !isUnproven(interview);

/** Where the learner stands once nothing is left to fix or to ask. */
export type StandingLine = { readonly mark: 'right' | 'half' | 'none'; readonly title: string; readonly next: string };

export function standingAfter(rubric: Rubric, own: Interview, outlook: ReadyOutlook): StandingLine {
  const { state, level } = outlook;
  const isOfToday = outlook.isOfToday || own.repairs.some(({ at }) => at >= outlook.todayStart);
  const interview = { ...own, level };
  const answer = judgedAnswerOf(rubric, interview);
  const unjudged = judgedAnswerOf(rubric, own).points.filter(({ result }) => result === 'other');
  const notReady = (next: string): StandingLine => ({ mark: 'none', title: 'Not ready yet', next });
  if (state === 'ready' && shortfallOf(rubric, interview) === null)
    return {
      mark: 'right',
      title: 'Ready',
      next: `Right picks${own.needsYes ? ' and your Yes, on two days' : ', on a later day'}.`,
    };
  if (state === 'replaced') return { mark: 'none', title: 'An earlier answer', next: 'Your latest answer counts now.' };
  if (own.hasSeenWays) return notReady('You had seen the right options before. Give a new answer.');
  if (isUnproven(own)) return notReady('You disagreed with a flaw, and we can’t tell who is right. Give a new answer.');
  const what = unjudged.length > 1 ? `your own answers to ${inWords(unjudged.length, 'question')}` : unjudged[0]?.topic;
  const remedy = canCheckUnjudged(own, outlook) ? 'Say it again and check it yourself' : 'Give a new answer';
  if (what)
    return {
      mark: 'none',
      title: 'Not fully judged',
      next: `We can’t judge ${what}. ${remedy}, or get a second opinion.`,
    };
  if (!isNearlyReady(rubric, interview) || unlearntIn(rubric, interview, answer).length > 0)
    return {
      mark: 'half',
      title: 'A good start',
      next: 'A full answer has more parts. Read on, then answer it again.',
    };
  return {
    mark: 'half',
    title: 'Nearly ready',
    next: `To be ready, answer it again ${isOfToday ? 'tomorrow, ' : ''}without looking.`,
  };
}
