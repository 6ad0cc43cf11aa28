// What one learner's browser asks of the server in an evening of 25 minutes: 60 cards, a lesson and an interview.
import { randomUUID } from 'node:crypto';
import { costlyRestMs } from '#lib/browser/offline/on-return.ts';
import { dateAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import type { ShownEvening } from '#lib/plan/shown.ts';
import { answerSeconds } from '#lib/practice/clock.ts';
import { whyNotGap } from '#lib/practice/interview/interview.ts';
import type { InterviewMove } from '#lib/practice/interview/moves.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { countedPoints } from '#lib/practice/verdict/score.ts';
import { maxAskedStates } from '#lib/sync/card-states.ts';
import { placePrefix } from '#lib/sync/draft.ts';
import { zone } from '../review/learners.ts';
import { type EveningRequest, get, getDrafts, read, save, saveDraft, typing } from './request.ts';

export const eveningSeconds = 25 * 60;
const grades = 60;
/** To read a card, recall the answer and check it. */
const secondsPerCard = 10;
const quizAnswers = 4;
const secondsPerQuiz = 100;
const screens = 25;
const secondsPerScreen = 20;
/** The other follow-ups are answered aloud. */
const writtenReplies = 2;
/** In each part, the learner looks at another app once, and the tab catches up this long after the part began. */
const returnSecond = 200;
/** The learner pauses at each card, screen and question. The touch after that catches up, and this often in full. */
const secondsPerReturn = costlyRestMs / 1000 + secondsPerCard;
/** Of three weeks. */
export const earlierReviews = 21 * grades;

const every = (seconds: number, from: number, to: number): readonly number[] =>
  Array.from({ length: Math.floor((to - from) / seconds) }, (_, at) => from + (at + 1) * seconds);

function reviewFrom(start: number): readonly EveningRequest[] {
  const cards = allCards();
  const seenVersion = Math.ceil(earlierReviews / cards.length);
  const gradeOf = (at: number): object => ({
    kind: 'grade',
    grade: at % 10 ? 3 : 1,
    cardId: cards[at]!.id,
    seenVersion,
  });
  function askStates(at: number): EveningRequest {
    const next = cards.slice(at, Math.min(grades, at + maxAskedStates));
    return get(
      start + (at + 0.8) * secondsPerCard,
      `/api/card-states?${next.map(({ id }) => `${id}=${seenVersion}`).join('&')}`,
    );
  }
  let task: string | undefined;
  return [
    get(start, '/review'),
    read(start, '/api/tonight', ({ steps }: ShownEvening) => {
      task = steps[0]!.task;
    }),
    ...Array.from({ length: grades }, (_, at) => save(start + (at + 1) * secondsPerCard, gradeOf(at))),
    ...Array.from({ length: grades }, (_, at) => askStates(at)),
    save(start + (grades + 1) * secondsPerCard, () => ({
      kind: 'step',
      input: { date: dateAt(Date.now(), zone), at: 0, task, outcome: 'done' },
    })),
  ];
}

function lessonFrom(start: number, learner: number): readonly EveningRequest[] {
  const lessons = allLessons().filter(({ quizzes }) => quizzes.some(({ kind }) => kind === 'single'));
  const { slug, quizzes, cards } = lessons[learner % lessons.length]!;
  const quizId = quizzes.find(({ kind }) => kind === 'single')!.id;
  const answer = (): object => ({ kind: 'answer', input: { id: randomUUID(), quizId, given: [0] } });
  const work = [...Array.from({ length: quizAnswers }, answer), { kind: 'read', input: { slug } }];
  const marks = `/api/me?lesson=${slug}`;
  const place = placePrefix + slug;
  const lessonEnd = start + screens * secondsPerScreen;
  const text = 'I would let the database decide, with one conditional update.';
  return [
    get(start, `/lessons/${slug}`),
    get(start, marks),
    ...[start, start, start + returnSecond].map((second) => getDrafts(second, place)),
    get(start + returnSecond, marks),
    getDrafts(start + returnSecond, `first-try.${slug}`),
    ...typing(start, start + 30, `first-try.${slug}`, text),
    save(start + 30, { kind: 'first-try', input: { date: dateAt(Date.now(), zone), slug, text } }),
    ...Array.from({ length: screens }, (_, offset) =>
      saveDraft(start + (offset + 0.75) * secondsPerScreen, place, 'reader', { heading: slug, offset }),
    ),
    ...every(secondsPerScreen, start, lessonEnd).flatMap((second) =>
      [place, `first-try.${slug}`].map((name) => getDrafts(second, name)),
    ),
    ...every(secondsPerReturn, start, lessonEnd).map((second) => get(second, marks)),
    ...cards
      .filter(({ core }) => core)
      .map(({ id }, at) => get(start + (at + 1) * secondsPerScreen, `/api/returns?card=${id}`)),
    ...work.flatMap((operation, at) => {
      const second = start + (at + 1) * secondsPerQuiz;
      return [save(second, operation), get(second, marks)];
    }),
  ];
}

function interviewFrom(start: number, learner: number): readonly EveningRequest[] {
  const question = allQuestions()[learner % allQuestions().length]!;
  const { id: questionId } = question;
  const id = randomUUID();
  const points = countedPoints(question, 'senior');
  const sentences = textOfAnswer(question.answers[0]!).split('\n\n');
  const answer = { id, questionId, text: sentences.slice(0, -1).join(' '), seconds: answerSeconds };
  const repair = sentences.join(' ');
  const answered = start + answer.seconds;
  const attempt = `/api/attempt?question=${questionId}&id=${id}`;
  const chainEnd = start + 280;
  const repaired = start + 340;
  const gaps = [...points.map((point) => point.id), whyNotGap];
  const secondsPerGap = (chainEnd - answered) / gaps.length;
  const pauses = every(secondsPerScreen, answered, repaired);
  function move(second: number, kind: 'save' | 'graded', made: InterviewMove): EveningRequest {
    const input = (): object => ({ questionId, attemptId: id, id: randomUUID(), at: Date.now(), move: made });
    return { ...save(second, () => ({ kind: 'move', input: input() }), kind), isNeeded: true };
  }
  return [
    get(start, `/practice/${questionId}`),
    getDrafts(start, `${questionId}.unused`),
    ...typing(start, answered, `${questionId}.spoken`, answer.text),
    { second: answered, kind: 'graded', isNeeded: true, send: (client) => client.act('saveAnswer', answer, '"saved"') },
    get(answered, `/practice/${questionId}/${id}`),
    ...[answered, ...pauses].map((second) => get(second, attempt)),
    // Two parts of the page watch these drafts.
    ...[answered, ...pauses].flatMap((second) => [0, 1].map(() => getDrafts(second, `${id}.`))),
    getDrafts(start + returnSecond, `${id}.${gaps[0]}`),
    ...gaps.flatMap((to, at) => {
      const asked = answered + at * secondsPerGap;
      const sent = asked + (2 / 3) * secondsPerGap;
      const point = points[at];
      const replying =
        point && at < writtenReplies
          ? [
              ...typing(asked, sent, `${id}.${to}`, point.reply),
              move(sent, 'graded', { kind: 'say', to, text: point.reply }),
            ]
          : [getDrafts(asked, `${id}.${to}`), move(sent, 'save', { kind: 'next', to })];
      if (!point) return replying;
      return [...replying, move(asked + secondsPerGap, 'save', { kind: 'choose', point: to, way: point.ways[0]!.id })];
    }),
    ...typing(chainEnd, repaired, `${id}.repair`, repair),
    move(repaired, 'graded', { kind: 'repair', text: repair, basedOn: null }),
  ];
}

/** In order. The number of the `learner` picks the lesson and the question. `course` is the digest of /api/deck. */
export function eveningOf(learner: number, course: string): readonly EveningRequest[] {
  const review = reviewFrom(10);
  const lesson = lessonFrom(630, learner);
  const interview = interviewFrom(1140, learner);
  const home = [get(0, '/'), get(eveningSeconds - 10, '/')];
  // The browser renews its counts and its offline copy after most saves, but not after a card or a draft.
  const refreshes = [...home, review.at(-1)!, ...[...lesson, ...interview].filter(({ kind }) => kind === 'save')];
  const returns = [review, lesson, interview].map(([first]) => first!.second + returnSecond);
  const deck = `/api/deck?course=${course}`;
  return [
    ...home,
    ...review,
    ...lesson,
    ...interview,
    ...refreshes.flatMap(({ second }) => [get(second, '/api/me'), get(second, deck)]),
    ...returns.flatMap((second) => ['/api/me', '/api/tonight', deck].map((path) => get(second, path))),
    ...every(secondsPerReturn, 0, eveningSeconds - 10).flatMap((second) => [
      get(second, '/api/me'),
      get(second, '/api/tonight'),
    ]),
    ...[...lesson, ...interview].flatMap(({ kind, second }) => (kind === 'page' ? get(second, '/api/tonight') : [])),
  ].toSorted((one, other) => one.second - other.second);
}
