// Where a learner stands with each question that they have tried. The plan, Progress and the cheat sheet go by this.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { dateAt, type LocalDay } from '#lib/day.ts';
import { allQuestions, type CourseQuestion } from '#lib/node/course/practice/questions.ts';
import { type Attempt, findAttempts, type ListedScore } from '#lib/node/store/attempts.ts';
import { findingsOf } from '#lib/practice/interview/findings.ts';
import { firstTryOf, type Interview } from '#lib/practice/interview/interview.ts';
import { alwaysAsked, isTakenAsSaid, wasEnough } from '#lib/practice/interview/was-enough.ts';
import { isNearlyReady, type ReadyOutlook, shortfallOf } from '#lib/practice/verdict/ready.ts';
import { isScored } from '#lib/practice/verdict/score.ts';
import { readScores } from '../request/reads.ts';
import { sharedRead } from '../request/shared-read.ts';
import { unseenAttempts } from './unseen.ts';

export type QuestionStanding = {
  readonly question: CourseQuestion;
  /** Of all attempts, oldest first. */
  readonly scores: readonly ListedScore[];
  /** Of the last answer in own words that was finished, or had fallen short when the learner left it. */
  readonly last: ListedScore | undefined;
  /** It was answered again on a later day, unseen. */
  readonly isRepeated: boolean;
  /** Such an answer and an earlier one were enough, and none has fallen short since. A template changes nothing. */
  readonly isReady: boolean;
  /** The attempt of `last`, if it had to be read. */
  readonly lastAttempt?: Attempt | undefined;
};

type AnswerHistory = Omit<QuestionStanding, 'last' | 'isReady'> & { readonly spoken: readonly ListedScore[] };

/** Limits the work for a question that was begun and left many times. */
const maxLookBack = 20;

/** An answer that was left has no stored score. It gets one here if something already counts against it. */
function scoreOfLeft(question: CourseQuestion, score: ListedScore, interview: Interview | null): ListedScore | null {
  const shortfall = interview && shortfallOf(question, interview);
  return shortfall === 'flaw' || shortfall === 'left-out' ? { ...score, mistakes: Number(shortfall === 'flaw') } : null;
}

/** `assumed` is the id of an attempt that is taken to be enough. */
async function loadStanding(
  { spoken, ...known }: AnswerHistory,
  unseen: ReadonlySet<string>,
  { level, zone }: { readonly level: Depth; readonly zone: string },
  load: (id: string) => Promise<Attempt | undefined>,
  assumed?: string,
): Promise<QuestionStanding> {
  const { question, isRepeated } = known;
  /** At the learner's level of today, since a higher one needs more points. */
  const interviewIn = (attempt: Attempt | undefined): Interview | null =>
    attempt?.interview ? { ...attempt.interview, level } : null;
  const recent = spoken.slice(-maxLookBack).reverse();

  /** An unseen answer is the first of its day, but an earlier one may have been said again on that day. */
  async function hasEarlierDay(later: ListedScore): Promise<boolean> {
    for (const { id } of recent.slice(recent.indexOf(later) + 1).filter(isScored)) {
      const attempt = await load(id);
      const interview = interviewIn(attempt);
      const repairs = interview?.repairs.filter(({ at }) => dateAt(at, zone) < dateAt(later.at.getTime(), zone)) ?? [];
      if (
        interview ? isNearlyReady(question, { ...interview, repairs }) : attempt && wasEnough(question, attempt, level)
      )
        return true;
    }
    return false;
  }

  let last: ListedScore | undefined;
  let isAloudSince = true;
  let { deciding } = question;
  for (const score of recent) {
    const counted = isScored(score) ? score : scoreOfLeft(question, score, interviewIn(await load(score.id)));
    if (!counted) continue;
    last ??= counted;
    const attempt = isRepeated && isScored(score) && (await load(score.id));
    if (!attempt) break;
    const interview = interviewIn(attempt);
    const shortfall =
      score.id !== assumed &&
      (interview ? shortfallOf({ ...question, deciding }, interview) : !wasEnough(question, attempt, level));
    // Practising aloud proves nothing, and takes nothing away.
    if (shortfall === 'aloud') continue;
    // Progress leads to the last answer, and only this one can take the Yes that its question lacks.
    if (shortfall === 'unconfirmed' && isAloudSince) last = counted;
    if (shortfall) break;
    isAloudSince = false;
    const first = interview && firstTryOf(interview);
    const hasFormerRule = !first || isTakenAsSaid(question, first, findingsOf(question, first));
    if (unseen.has(score.id) && (hasFormerRule || (await hasEarlierDay(score))))
      return { ...known, last, isReady: true };
    // The attempts from before the Yes need only one between them.
    if (interview && !interview.needsYes) deciding = deciding.filter((id) => id !== alwaysAsked);
  }
  return { ...known, last: last ?? spoken.findLast(isScored), isReady: false };
}

function historyOf(question: CourseQuestion, all: readonly ListedScore[], unseen: ReadonlySet<string>): AnswerHistory {
  const scores = all.filter(({ questionId }) => questionId === question.id);
  const spoken = scores.filter(({ isSpoken }) => isSpoken);
  return { question, scores, spoken, isRepeated: spoken.some((score) => isScored(score) && unseen.has(score.id)) };
}

/** For the verdict, which must say “Ready” as soon as the learner gives their last Yes. */
export async function loadOutlook(
  userId: string,
  question: CourseQuestion,
  { id, at }: Attempt,
  level: Depth,
  { start, zone }: LocalDay,
): Promise<ReadyOutlook> {
  const [all, unseen] = await Promise.all([readScores(userId), unseenAttempts(userId, zone)]);
  const history = historyOf(
    question,
    all.map((score) => (score.id === id ? { ...score, mistakes: 0 } : score)),
    unseen,
  );
  const load = async (one: string): Promise<Attempt | undefined> => (await findAttempts(userId, [one])).get(one);
  const { last, isReady } = await loadStanding(history, unseen, { level, zone }, load, id);
  const state = last?.id !== id ? 'replaced' : isReady ? 'ready' : 'nearly';
  return { state, level, isOfToday: at.getTime() >= start, todayStart: start };
}

async function loadStandings(userId: string, level: Depth, zone: string): Promise<readonly QuestionStanding[]> {
  const [all, unseen] = await Promise.all([readScores(userId), unseenAttempts(userId, zone)]);
  const histories = allQuestions()
    .map((question) => historyOf(question, all, unseen))
    .filter(({ scores }) => scores.length > 0);
  // An interview is large. Where the scores cannot decide, the last two mostly do, so one query is mostly enough.
  const deciding = histories.flatMap(({ spoken, isRepeated }) =>
    spoken.slice(isRepeated ? -2 : -1).flatMap((score) => (isRepeated || !isScored(score) ? score.id : [])),
  );
  const latest = await findAttempts(userId, deciding);

  async function load(id: string): Promise<Attempt | undefined> {
    return (latest.has(id) ? latest : await findAttempts(userId, [id])).get(id);
  }

  const standings = await Promise.all(histories.map((history) => loadStanding(history, unseen, { level, zone }, load)));
  return standings.map((standing) => ({ ...standing, lastAttempt: latest.get(standing.last?.id ?? '') }));
}

export const readStandings = sharedRead(loadStandings);
