// Gathers what the day of the interview and the evening before it say about a learner's work.
import 'server-only';
import { lastLookChapters, readInCore, recalledByCard, taskOfQuestion } from '#content/abilities.ts';
import { retellings, sideTopics } from '#content/sitting.ts';
import type { Card } from '#lib/cards/card.ts';
import { plainAnswer, plainQuestion } from '#lib/cards/gaps.ts';
import { questionCardId } from '#lib/cards/miss.ts';
import type { LocalDay } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { neededForCore } from '#lib/node/course/path.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { summaryOf } from '#lib/node/course/summary.ts';
import { summary } from '#lib/plan/types.ts';
import { isScored } from '#lib/practice/verdict/score.ts';
import { abilitiesOf, type LastLook, type LastMorning, looksOf, type WorkShown } from '#lib/progress/last-morning.ts';
import type { Answer } from '#lib/progress/readiness.ts';
import { isQuestionCard, type QuestionCard } from '#lib/quiz/question-card.ts';
import { countMissedDays } from '../cards/missed-statements.ts';
import { readMistakes, readScores } from '../request/reads.ts';
import { loadRecalledCards } from './known-since.ts';
import type { Overview } from './overview.ts';

const rankOf = ({ question }: Answer): number => questionById(question.id)!.rank;
const mostAskedFirst = (answers: readonly Answer[]): readonly Answer[] =>
  answers.toSorted((one, two) => rankOf(one) - rankOf(two));

const taskOf = ({ question: { id, title } }: Answer): string =>
  taskOfQuestion[id] ?? title.charAt(0).toLowerCase() + title.slice(1);

async function loadEvidence(
  userId: string,
  overview: Overview,
  recalled: ReadonlySet<string>,
  day: LocalDay,
): Promise<WorkShown> {
  const { rows, passagesRead, quizzed } = overview;
  const mistakes = overview.mistakes.map(({ card }) => card);
  const [scores, missedAt] = await Promise.all([readScores(userId), readMistakes(userId, day)]);
  const answers = mostAskedFirst(overview.answers);
  // A point that was missed after the answer, on its card or in the template, takes the claim back.
  const isMissedSince = ({ question, last }: Answer): boolean =>
    mistakes.some(({ id, practice }) => practice === question.id && missedAt.get(id)! > last!.at);
  // So does an open mistake in the section of a known card.
  const isInDoubt = (card: Card): boolean =>
    mistakes.some(({ lesson, heading }) => lesson === card.lesson && heading === card.heading);
  const tasksWith = (shows: 'words' | 'choices'): readonly string[] =>
    answers.filter((answer) => answer.last?.shows === shows && !isMissedSince(answer)).map(taskOf);
  const outsideMocks = new Set(
    scores.flatMap(({ isSpoken, isMock, questionId }) => (isSpoken && !isMock ? questionId : [])),
  );
  return {
    said: tasksWith('words'),
    picked: tasksWith('choices'),
    recalled: Object.entries(recalledByCard).flatMap(([id, phrase]) =>
      recalled.has(id) && !isInDoubt(cardById(id)!) ? phrase : [],
    ),
    cardsRecalled: recalled.size,
    read: Object.entries(readInCore).flatMap(([slug, phrase]) =>
      neededForCore(slug).every((key) => passagesRead.has(key) || sideTopics.includes(key) || retellings.includes(key))
        ? phrase
        : [],
    ),
    summaries: rows.flatMap(({ title, reading }) => (reading === 'summary' ? title : [])),
    answered: answers.filter(({ question, last }) => last && outsideMocks.has(question.id)).length,
    hasMock: scores.some((score) => score.isMock && isScored(score)),
    hasTemplate: scores.some(({ isSpoken }) => !isSpoken),
    quizzed: quizzed.length,
  };
}

function answerLook({ question, last }: Answer): LastLook | [] {
  if (!last?.gap) return [];
  const { ask, advice, flaw, href } = last.gap;
  const source = `From your ${last.isMock ? 'mock interview' : 'answer'}: ${question.title}`;
  return { source, question: ask, answer: advice, flaw, href };
}

/** A point has a question that stands alone. Any other question is named by its section. */
function topicOf({ id, practice, lesson, heading, asks }: QuestionCard): string {
  const points = practice ? questionById(practice)!.points : [];
  const point = points.find((one) => questionCardId({ kind: 'point', id: one.id, of: practice! }) === id);
  const section = lessonBySlug(lesson)?.headings.find(({ anchor }) => anchor === heading);
  return point?.card.q ?? section?.text ?? asks.paragraph.title;
}

function cardLook(card: Card, source: string): LastLook {
  const href = card.lesson ? `/lessons/${card.lesson}${card.heading ? `#${card.heading}` : ''}` : undefined;
  // A missed question makes no sense without its options, so its topic leads to its statement.
  if (isQuestionCard(card)) return { source, question: topicOf(card), answer: card.asks.remember, href };
  return { source, question: plainQuestion(card), answer: plainAnswer(card), href };
}

/** The open mistakes that were missed on the most days come first, and then the newest. */
async function loadMissedLooks(userId: string, cards: readonly Card[], day: LocalDay): Promise<readonly LastLook[]> {
  const missedDays = await countMissedDays(userId, day);
  return cards
    .map((card) => ({ card, days: missedDays.get(card.id) ?? 1 }))
    .sort((one, two) => two.days - one.days)
    .map(({ card, days }) => cardLook(card, days > 1 ? `Missed on ${days} days` : 'From your mistakes'));
}

function essentialLooks(recalled: ReadonlySet<string>): readonly LastLook[] {
  const source = 'Interviewers often ask this';
  const unknown = Object.keys(recalledByCard).filter((id) => !recalled.has(id));
  return [
    ...unknown.map((id) => cardLook(cardById(id)!, source)),
    ...lastLookChapters.map((slug) => ({
      source,
      question: lessonBySlug(slug)!.question,
      answer: summaryOf(slug).say,
      href: `/lessons/${slug}#${summary}`,
    })),
  ];
}

async function loadLooks(
  userId: string,
  overview: Overview,
  recalled: ReadonlySet<string>,
  day: LocalDay,
): Promise<readonly LastLook[]> {
  const answers = mostAskedFirst(overview.answers);
  const flawed = answers.filter(({ last }) => last?.correction);
  // The card of a flawed point would say the same again.
  const cards = overview.mistakes
    .map(({ card }) => card)
    .filter(({ practice }) => !flawed.some(({ question }) => question.id === practice));
  return looksOf({
    flaws: flawed.flatMap(answerLook),
    missedCards: await loadMissedLooks(userId, cards, day),
    omissions: answers.filter((answer) => !flawed.includes(answer)).flatMap(answerLook),
    essentials: essentialLooks(recalled),
  });
}

/** Null unless the interview is today or tomorrow. The things to look at wait for the day itself. */
export async function loadLastMorning(userId: string, overview: Overview, day: LocalDay): Promise<LastMorning | null> {
  if (overview.deadline !== 'imminent') return null;
  // A missed question is a card of the deck too, but the learner counts only the course's cards as cards.
  const known = [...overview.knownCards].filter((id) => cardById(id));
  const recalled = await loadRecalledCards(userId, known, day);
  return {
    abilities: abilitiesOf(await loadEvidence(userId, overview, recalled, day)),
    looks: overview.interview === day.date ? await loadLooks(userId, overview, recalled, day) : [],
  };
}
