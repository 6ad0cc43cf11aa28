// Writes the card for a miss. It carries its own context, because it is asked days later and far from its page.
import { firstTrace } from '#components/demo/player/trace-of.ts';
import { pose } from '#components/demo/predict/prediction.ts';
import { isShown, linesOf } from '#components/quiz/history.ts';
import { traceQuestionOf } from '#components/quiz/judge.ts';
import type { TraceQuestion } from '#components/quiz/trace-question.ts';
import { drillById, sumOf } from '#content/drills.ts';
import { levelCards } from '#content/levels/cards.ts';
import { breakLevelById, repairLevelById } from '#content/levels/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { gapById } from '#lib/interview/gaps.ts';
import { compile } from '#lib/lock/index.ts';
import { lessonAsking } from '#lib/node/content/lessons.ts';
import { questionById as practiceById } from '#lib/node/content/questions.ts';
import type { Miss } from '#lib/study/miss.ts';
import { asMarkdown, type EditedText } from '#lib/study/own-card.ts';
import { type Quiz, shownOrder } from '#lib/study/quiz.ts';
import { questionById } from '../../quiz/bank.ts';

/** Paragraphs of plain text, and the address of a run. */
type Sides = { readonly front: readonly string[]; readonly back: readonly string[]; readonly run?: string };
type Written = Sides & { readonly lesson: string };

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');
const numbered = (items: readonly string[]): string => items.map((item, at) => `${at + 1}. ${item}`).join('\n');
const steps = (lines: TraceQuestion['lines']): string => numbered(lines.map(({ at, text }) => `At ${at} ms: ${text}`));
const amount = (value: number | undefined, unit: string | undefined): string => `${value} ${unit ?? ''}`.trim();

function quizSides(quiz: Quiz): Sides {
  const { kind, question, options } = quiz;
  if (kind === 'number') return { front: [question], back: [amount(quiz.answer, quiz.unit), quiz.why ?? ''] };
  const front = [question, bullets(shownOrder(quiz).map((at) => options[at]?.text ?? ''))];
  if (kind === 'order') return { front, back: [numbered(options.map(({ text }) => text))] };
  return { front, back: options.filter(({ correct }) => correct).map(({ text, why }) => `${text}\n${why}`) };
}

function historySides(quiz: Quiz, seed: number): Sides | null {
  const history = traceQuestionOf(quiz, seed);
  const right = history?.options[history.right];
  if (!history || !right) return null;
  return {
    front: [quiz.question, `> The claim: ${history.claim}`, steps(history.lines)],
    back: [right.line === null ? `${right.text}.` : `Step ${right.line + 1}.`, history.told],
    run: history.href,
  };
}

function ofQuiz(id: string, seed = 0): Written | null {
  const asked = questionById(id);
  if (!asked) return null;
  const sides = asked.quiz.kind === 'trace' ? historySides(asked.quiz, seed) : quizSides(asked.quiz);
  return sides && { ...sides, lesson: asked.lesson };
}

function ofDrill(id: string, seed: number | null): Written | null {
  const drill = drillById(id);
  if (!drill) return null;
  const { question, asked, working } = sumOf(drill, seed);
  const answers = asked.map(({ label, answer, unit }) => `${label}: ${amount(answer, unit)}`);
  return { front: [question], back: [answers.join('\n'), bullets(working)], lesson: drill.lesson };
}

function ofPrediction(demo: string, question: string): Written | null {
  const [lesson, scenario] = [lessonAsking(demo, question), scenarioById(demo)];
  if (!lesson || !scenario) return null;
  const { title, setup, ask, told, until } = pose(scenario, question);
  // The last steps say where exactly the clients stand.
  const soFar = linesOf(
    firstTrace(compile(scenario)),
    scenario,
    (step, at) => at < until && (at >= until - 3 || isShown(step)),
  );
  // The lesson describes what the clients do. Here their program has to.
  const program = Object.values(scenario.clients)[0]?.lines.map(({ text }) => text) ?? [];
  return {
    front: [ask, `> ${title.replace('Predict: ', '')}, ${setup}`, ['```', ...program, '```'].join('\n'), steps(soFar)],
    back: [told, scenario.point],
    run: `/demos/${demo}`,
    lesson: lesson.slug,
  };
}

function ofLevel(id: string): Written | null {
  const level = breakLevelById(id) ?? repairLevelById(id);
  const card = level && levelCards[id];
  return level && card ? { front: [card[0]], back: [card[1]], lesson: level.lesson } : null;
}

function ofFollowUp(questionId: string, id: string): Written | null {
  const question = practiceById(questionId);
  const gap = question && gapById(question, id);
  return question && gap ? { front: [`> ${question.title}:`, gap.ask], back: [gap.reply], lesson: gap.lesson } : null;
}

function written(miss: Miss): Written | null {
  switch (miss.kind) {
    case 'quiz':
      return ofQuiz(miss.id, miss.seed);
    case 'drill':
      return ofDrill(miss.id, miss.seed ?? null);
    case 'level':
      return ofLevel(miss.id);
    case 'prediction':
      return ofPrediction(miss.of, miss.id);
    default:
      return ofFollowUp(miss.of, miss.id);
  }
}

const joined = (paragraphs: readonly string[]): string => paragraphs.filter(Boolean).map(asMarkdown).join('\n\n');

/** Null if the course has no such thing. The same miss always has the same guid. */
export function missText(miss: Miss): EditedText | null {
  const text = written(miss);
  if (!text) return null;
  return {
    guid: ['miss', miss.kind, 'of' in miss ? miss.of : '', miss.id, 'seed' in miss ? miss.seed : ''].join(':'),
    front: joined(text.front),
    back: joined(text.back) + (text.run ? `\n\n[See it run](<${text.run}>)` : ''),
    tags: ['missed'],
    lesson: text.lesson,
    changedAt: null,
  };
}
