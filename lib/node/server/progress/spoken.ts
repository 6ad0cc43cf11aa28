// What Progress says about each question: whether it is ready, and what it still needs.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { dateAt, type LocalDay } from '#lib/day.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { type Attempt, findAttempts } from '#lib/node/store/attempts.ts';
import { mistakesOf } from '#lib/practice/interview/findings.ts';
import { confirmationOn } from '#lib/practice/interview/said.ts';
import { wasEnough } from '#lib/practice/interview/was-enough.ts';
import { attemptHrefOf } from '#lib/practice/sheet/own-text.ts';
import { isCovered, isNearlyReady, shortfallOf } from '#lib/practice/verdict/ready.ts';
import { isScored } from '#lib/practice/verdict/score.ts';
import type { Answer } from '#lib/progress/readiness.ts';
import { strengthOf } from '../plan/answer-strength.ts';
import { type QuestionStanding, readStandings } from '../plan/standing.ts';
import { gapOf, hasRightChoices } from './answer-evidence.ts';
import { loadPointsPutRight } from './known-since.ts';
import { reasonOf } from './shortfall.ts';

function stateOf({ scores, last, isReady }: QuestionStanding): Answer['state'] {
  if (isReady) return 'ready';
  const spoken = scores.filter(({ isSpoken }) => isSpoken);
  if (!last) return spoken.length > 0 ? 'unfinished' : 'template';
  return spoken.some((score) => isScored(score) && score.id !== last.id) ? 'again' : 'once';
}

function transcriptResultOf({ question }: QuestionStanding, attempt: Attempt, level: Depth): Answer['last'] {
  const isEnough = wasEnough(question, attempt, level);
  return {
    at: attempt.at.getTime(),
    isMock: attempt.transcript?.mock !== undefined,
    shows: isEnough ? 'words' : null,
    gap: null,
    need: isEnough ? 'later-day' : 'former',
    said: null,
    share: strengthOf(question, { ...attempt, untaught: [] }, level).share,
    hasFlaw: Boolean(attempt.mistakes),
    correction: null,
    opinionHref: null,
  };
}

function resultOf(
  standing: QuestionStanding,
  attempt: Attempt | undefined,
  level: Depth,
  putRight: readonly string[] = [],
): Answer['last'] {
  const { question, last, isReady } = standing;
  if (attempt?.transcript) return transcriptResultOf(standing, attempt, level);
  if (!last || !attempt?.interview) return null;
  const interview = { level, ...attempt.interview };
  const shortfall = shortfallOf(question, { ...interview, level });
  const isMissed = shortfall === 'flaw' || shortfall === 'left-out';
  const isMended = (isMissed || shortfall === 'another-way') && isNearlyReady(question, interview);
  const isFixed = isMissed && isCovered(question, interview);
  const gap = isMissed && !isFixed ? gapOf(question, interview, putRight) : null;
  const correction = gap?.flaw ?? null;
  // Once its misses are fixed, only a point that was not judged can hold an answer back.
  const lacks = shortfall && !isReady && reasonOf(isFixed ? 'another-way' : shortfall, interview, correction);
  const reason = isMended ? 'mended' : lacks;
  const choices = shortfall && hasRightChoices(question, interview, shortfall) ? 'choices' : null;
  const confirmed = question.deciding.flatMap((id) => confirmationOn(interview, { id })?.said || []);
  return {
    at: last.at.getTime(),
    isMock: last.isMock,
    shows: isReady || !shortfall ? 'words' : choices,
    gap,
    need: reason || 'later-day',
    said: confirmed[0] ?? null,
    share: strengthOf(question, { ...last, untaught: [] }, level).share,
    hasFlaw: mistakesOf(question, interview).length > 0,
    correction,
    opinionHref: reason === 'another-way' || reason === 'unconfirmed' ? attemptHrefOf(question.id, attempt) : null,
  };
}

function unfinishedOf({ question, scores }: QuestionStanding): Answer['unfinished'] {
  const latest = scores.at(-1);
  if (!latest?.isSpoken || isScored(latest)) return null;
  return { href: `/practice/${latest.isMock ? 'mock' : question.id}/${latest.id}`, at: latest.at.getTime() };
}

/** Adds the answers that were begun and not sent, in own words or in the template. `drafts` has their times by name. */
export function withDrafts(answers: readonly Answer[], drafts: ReadonlyMap<string, number>): readonly Answer[] {
  return allQuestions().flatMap(({ id, title }): Answer | [] => {
    const answer = answers.find(({ question }) => question.id === id);
    const left = [
      answer?.unfinished ?? { href: '', at: 0 },
      { href: `/practice/${id}`, at: drafts.get(`${id}.spoken`) ?? 0 },
      { href: `/practice/${id}/build`, at: drafts.get(id) ?? 0 },
    ];
    const [unfinished] = left.filter(({ at }) => at > 0).sort((one, two) => two.at - one.at);
    if (!unfinished) return answer ?? [];
    const begun = { question: { id, title }, state: 'unfinished', hasFilledTemplate: false, isToday: false } as const;
    return { ...begun, last: null, ...answer, unfinished, at: Math.max(unfinished.at, answer?.at ?? 0) };
  });
}

/** For each practice question with an attempt, also for those of no chapter. */
export async function loadAnswers(userId: string, level: Depth, day: LocalDay): Promise<readonly Answer[]> {
  const { date, zone } = day;
  const standings = await readStandings(userId, level, zone);
  const unread = standings.flatMap(({ last, lastAttempt }) => (last && !lastAttempt ? last.id : []));
  const attempts = new Map(await findAttempts(userId, unread));
  for (const { lastAttempt } of standings) if (lastAttempt) attempts.set(lastAttempt.id, lastAttempt);
  const putRight = await loadPointsPutRight(userId, [...attempts.values()], day);
  return standings.map((standing) => {
    const { question, scores, last } = standing;
    const at = scores.at(-1)!.at.getTime();
    return {
      question: { id: question.id, title: question.title },
      state: stateOf(standing),
      at,
      hasFilledTemplate: scores.some(({ isSpoken }) => !isSpoken),
      isToday: dateAt(at, zone) === date,
      unfinished: unfinishedOf(standing),
      last: resultOf(standing, last && attempts.get(last.id), level, last && putRight.get(last.id)),
    };
  });
}
