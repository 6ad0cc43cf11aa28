// Writes the card for a miss that the course has no card for. It carries its own context, because it is asked days
// later and far from its page.
import { targetOf } from '#content/attacks.ts';
import { drillById } from '#content/drills.ts';
import { attackAnswers, attackQuestions } from '#content/misses/attacks.ts';
import { situations } from '#content/misses/predictions.ts';
import { puzzleCards } from '#content/misses/puzzles.ts';
import { breakPuzzleById, repairPuzzleById } from '#content/puzzles/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { guidOfMiss, type Miss } from '#lib/cards/miss.ts';
import { asMarkdown, type EditedText } from '#lib/cards/own-card.ts';
import { threatsTo } from '#lib/practice/attack/target.ts';
import { sumOf } from '#lib/quiz/drill.ts';
import { pose } from '#lib/quiz/prediction.ts';
import { type Quiz, shownOrder } from '#lib/quiz/quiz.ts';
import { quizKinds } from '#lib/quiz/quiz-kind.ts';
import { lessonAsking } from '../lessons.ts';
import { questionById as practiceById } from '../practice/questions.ts';
import { questionById } from '../quiz/bank.ts';

/** Paragraphs of plain text, and the address of a run. */
type Sides = { readonly front: readonly string[]; readonly back: readonly string[]; readonly run?: string };
type Written = Sides & { readonly lesson: string | null };

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');
const numbered = (items: readonly string[]): string => items.map((item, at) => `${at + 1}. ${item}`).join('\n');
/** A card shows an option and its reason on one line. */
const asSentence = (text: string): string => (/[.!?]”?$/.test(text) ? text : `${text}.`);
const amount = (value: number | undefined, unit: string | undefined): string => `${value} ${unit ?? ''}`.trim();

function quizSides(quiz: Quiz): Sides {
  const { kind, question, options } = quiz;
  if (kind === 'number') return { front: [question], back: [amount(quiz.answer, quiz.unit), quiz.why ?? ''] };
  const asked = kind === 'several' ? `${question} ${quizKinds.several}.` : question;
  const front = [asked, bullets(shownOrder(quiz).map((at) => options[at]?.text ?? ''))];
  if (kind === 'order') return { front, back: [numbered(options.map(({ text }) => text))] };
  return {
    front,
    back: options.filter(({ correct }) => correct).map(({ text, why }) => `${asSentence(text)}\n${why}`),
  };
}

function ofQuiz(id: string): Written | null {
  const asked = questionById(id);
  return asked ? { ...quizSides(asked.quiz), lesson: asked.lesson } : null;
}

function ofDrill(id: string, seed: number | null): Written | null {
  const drill = drillById(id);
  if (!drill) return null;
  const { question, asked, working } = sumOf(drill, seed);
  const answers = asked.map(({ label, answer, unit }) => `${label}: ${amount(answer, unit)}`);
  return { front: [question], back: [answers.join('\n'), bullets(working)], lesson: drill.lesson };
}

function ofPrediction(demo: string, question: string): Written | null {
  const lesson = lessonAsking(demo, question);
  const scenario = scenarioById(demo);
  const situation = situations[demo];
  if (!lesson || !scenario || !situation) return null;
  const { ask, told } = pose(scenario, question);
  return {
    front: [`> ${situation}`, ask],
    back: [told, scenario.point],
    run: `/demos/${demo}`,
    lesson: lesson.slug,
  };
}

function ofPuzzle(id: string): Written | null {
  const puzzle = breakPuzzleById(id) ?? repairPuzzleById(id);
  const card = puzzle && puzzleCards[id];
  return puzzle && card ? { front: [card[0]], back: [card[1]], lesson: puzzle.lesson } : null;
}

function ofAttack(questionId: string, id: string): Written | null {
  const question = practiceById(questionId);
  if (!question) return null;
  const target = targetOf(questionId);
  const threat = threatsTo(target).find((one) => one === id);
  if (!threat) return null;
  return {
    front: [`> ${question.title}:`, attackQuestions(target)[threat]],
    back: [attackAnswers[threat] ?? target.remedy],
    lesson: question.lessons[0] ?? null,
  };
}

function written(miss: Miss): Written | null {
  switch (miss.kind) {
    case 'quiz':
      return ofQuiz(miss.id);
    case 'drill':
      return ofDrill(miss.id, miss.seed ?? null);
    case 'level':
      return ofPuzzle(miss.id);
    case 'prediction':
      return ofPrediction(miss.of, miss.id);
    case 'attack':
      return ofAttack(miss.of, miss.id);
    default:
      return null;
  }
}

const joined = (paragraphs: readonly string[]): string => paragraphs.filter(Boolean).map(asMarkdown).join('\n\n');

/** Null if the course has no such thing. */
export function missText(miss: Miss): EditedText | null {
  const text = written(miss);
  if (!text) return null;
  return {
    guid: guidOfMiss(miss),
    front: joined(text.front),
    back: joined(text.back) + (text.run ? `\n\n[See it run](<${text.run}>)` : ''),
    tags: ['missed'],
    lesson: text.lesson,
    changedAt: null,
  };
}
