// Writes a miss in Markdown, above all for one that the course has no card for. It carries its own context, because it
// is asked days later and far from its page.
import { targetOf } from '#content/attacks.ts';
import { drillById } from '#content/drills.ts';
import { attackAnswers, attackQuestions } from '#content/misses/attacks.ts';
import { puzzleCards } from '#content/misses/puzzles.ts';
import { breakPuzzleById, repairPuzzleById } from '#content/puzzles/index.ts';
import type { Card } from '#lib/cards/card.ts';
import { guidOfMiss, type Miss } from '#lib/cards/miss.ts';
import { asMarkdown, type EditedText } from '#lib/cards/own-card.ts';
import { threatsTo } from '#lib/practice/attack/target.ts';
import { sumOf } from '#lib/quiz/drill.ts';
import { isQuestionCard } from '#lib/quiz/question-card.ts';
import { type Quiz, shownOrder } from '#lib/quiz/quiz.ts';
import { quizKinds } from '#lib/quiz/quiz-kind.ts';
import type { TraceQuestion } from '#lib/quiz/trace-question.ts';
import { questionById as practiceById } from '../practice/questions.ts';
import { questionById } from '../quiz/bank.ts';

/** Paragraphs of plain text. Code stands before the front's last one. */
type Sides = { readonly front: readonly string[]; readonly back: readonly string[]; readonly code?: Quiz['code'] };
type Written = Sides & { readonly lesson: string | null };

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');
const numbered = (items: readonly string[]): string => items.map((item, at) => `${at + 1}. ${item}`).join('\n');
/** A card shows an option and its reason on one line. */
const asSentence = (text: string): string => (/[.!?]”?$/.test(text) ? text : `${text}.`);
const amount = (value: number | undefined, unit: string | undefined): string => `${value} ${unit ?? ''}`.trim();

export function quizSides(quiz: Quiz): Sides {
  const { kind, question, options } = quiz;
  if (kind === 'number')
    return { front: [question, ''], back: [asSentence(amount(quiz.answer, quiz.unit)), quiz.why ?? ''] };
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
  return asked ? { ...quizSides(asked.quiz), code: asked.quiz.code, lesson: asked.lesson } : null;
}

function ofDrill(id: string, seed: number | null): Written | null {
  const drill = drillById(id);
  if (!drill) return null;
  const { question, asked, working } = sumOf(drill, seed);
  const answers = asked.map(({ label, answer, unit }) => `${label}: ${amount(answer, unit)}`);
  return { front: [question], back: [answers.join('\n'), bullets(working)], lesson: drill.lesson };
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
    case 'attack':
      return ofAttack(miss.of, miss.id);
    default:
      return null;
  }
}

const joined = (paragraphs: readonly string[]): string => paragraphs.filter(Boolean).map(asMarkdown).join('\n\n');

function markdownOf({ front, back, code }: Sides): Pick<EditedText, 'front' | 'back'> {
  const blocks = [joined(front.slice(0, -1)), code && `\`\`\`\n${code.text}\n\`\`\``, joined(front.slice(-1))];
  return { front: blocks.filter(Boolean).join('\n\n'), back: joined(back) };
}

function historySides({ question }: Quiz, { claim, lines, options, right, told }: TraceQuestion): Sides {
  const { line, text } = options[right]!;
  return {
    front: [question, `The claim: ${claim}`, numbered(lines.map((one) => `${one.time}: ${one.text}`))],
    back: [line === null ? text : `Step ${line + 1}.`, told],
  };
}

/** For where nothing can be pressed, as in Anki: a missed question in Markdown, with its code and its options. */
export function writtenOut(card: Card): Card {
  if (!isQuestionCard(card)) return card;
  const { situation = '', quiz, history } = card.asks;
  const sides = history ? historySides(quiz, history) : quizSides(quiz);
  const { front, back } = markdownOf({ ...sides, front: [situation, ...sides.front], code: quiz.code });
  return { ...card, question: front, answer: back, own: { gap: 0 } };
}

/** Null if the course has no such thing. */
export function missText(miss: Miss): EditedText | null {
  const text = written(miss);
  if (!text) return null;
  return {
    guid: guidOfMiss(miss),
    ...markdownOf(text),
    tags: ['missed'],
    lesson: text.lesson,
    changedAt: null,
  };
}
