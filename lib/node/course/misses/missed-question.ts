// The question of a miss, as a quiz question. It carries its own context, because it returns days later and far from
// its page. A wrong prediction about an SQL statement returns as its exercise's “What breaks?”.
import { reasons, situations } from '#content/misses/predictions.ts';
import { exerciseStatements, predictionStatements } from '#content/misses/statements.ts';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { type Miss, questionCardId } from '#lib/cards/miss.ts';
import { offeredWays } from '#lib/practice/template/options.ts';
import { seedOf } from '#lib/quiz/history.ts';
import { pose } from '#lib/quiz/prediction.ts';
import type { MissedQuestion } from '#lib/quiz/question-card.ts';
import { lessonAsking, lessonBySlug } from '../lessons.ts';
import { questionById as practiceById } from '../practice/questions.ts';
import { questionsNamed } from '../quiz/round.ts';
import { ofBlank } from './blank-question.ts';
import type { Choice } from './choice.ts';

function ofPrediction(demo: string, question: string): Choice {
  const { slug, runs } = lessonAsking(demo, question)!;
  const scenario = scenarioById(demo)!;
  const { ask, options, right } = pose(scenario, question);
  const situation = situations[demo]!;
  const why = reasons[demo] ?? scenario.point;
  return {
    situation,
    question: ask,
    options: options.map(({ id, text }) => ({ text, correct: id === right, why: id === right ? why : '' })),
    remember: predictionStatements[demo]!,
    place: `${slug}#${runs.find((run) => run.demo === demo)?.heading ?? 'intro'}`,
  };
}

/** Of the right ways it offers only the strong answer's, so that a guess rarely passes. */
function ofPoint(questionId: string, pointId: string): Choice {
  const { title, brief, points } = practiceById(questionId)!;
  const point = points.find(({ id }) => id === pointId)!;
  const ways = offeredWays(point).filter(({ flaw }, at) => flaw || at === 0);
  return {
    situation: `${title}. ${brief}`,
    question: point.ask,
    options: ways.map(({ says, flaw }) => ({ text: says, correct: !flaw, why: flaw ?? point.text })),
    depth: point.level,
    remember: point.card.remember,
    place: point.section,
  };
}

function ofExercise(id: string): Choice {
  const exercise = exerciseById(id)!;
  const { title, task, source, lesson } = exercise;
  const { options, why } = exercise.review!;
  const calls =
    'calls' in exercise ? ` \`${exercise.calls.A}\` and \`${exercise.calls.B}\` run at once, on PostgreSQL.` : '';
  return {
    situation: `${title}. ${task}${calls}`,
    question: 'What breaks?',
    code: { lang: 'ts', text: source.trimEnd() },
    options: options.map(({ text, isRight }) => ({ text, correct: isRight, why: isRight ? why : '' })),
    remember: exerciseStatements[id]!,
    place: lesson,
  };
}

function asQuestion(id: string, { situation, remember, place, blankNumber, ...quiz }: Choice): MissedQuestion {
  const { slug, title } = lessonBySlug(place.split('#')[0]!)!;
  return {
    quiz: { id, kind: 'single', depth: 'mid', ...quiz },
    lesson: { slug, title },
    paragraph: { href: `/lessons/${place.replace(/#intro$/, '')}`, title },
    history: null,
    situation,
    remember,
    ...(blankNumber !== undefined && { blankNumber }),
  };
}

/** For one of `missesWithOptions`. `seed` makes a generated history. */
export function missedQuestionOf(miss: Miss, seed = seedOf(miss.id)): MissedQuestion | undefined {
  const id = questionCardId(miss);
  if (miss.kind === 'prediction') return asQuestion(id, ofPrediction(miss.of, miss.id));
  if (miss.kind === 'point') return asQuestion(id, ofPoint(miss.of, miss.id));
  if (miss.kind === 'blank') return asQuestion(id, ofBlank(miss.of, miss.id));
  if (miss.kind === 'exercise') return asQuestion(id, ofExercise(miss.id));
  const [question] = questionsNamed([miss.id], seed);
  return question && { ...question, isInQuiz: true };
}
