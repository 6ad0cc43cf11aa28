// A missed blank of the template, as a question that can be answered away from its paragraph.
import { allBlanksIn, missOfBlank } from '#lib/practice/template/missed-blank.ts';
import {
  type AnswerSentence,
  type Blank,
  blanksIn,
  isBlank,
  textOfSentence,
  type WholeAnswer,
} from '#lib/practice/template/whole-answer.ts';
import { questionById } from '../practice/questions.ts';
import type { Choice } from './choice.ts';

const toolOf = (answer: WholeAnswer): string => blanksIn(answer)[0]!.right.says;

/** As in the template, it stops at the blank, since the words after it can give the answer away. */
function sentenceUpTo(sentence: AnswerSentence, blank: Blank): string {
  const at = sentence.indexOf(blank);
  return `${textOfSentence(sentence.slice(0, at))}____${sentence[at + 1] === '.' ? '.' : ' …'}`;
}

/** The cheat sheet has about two lines for a mistake. */
const maxStatement = 180;

/** The filled sentence, after as much of its case as fits. A TTL or a heartbeat holds only for its tool. */
function statementOn(title: string, answer: WholeAnswer, { name }: Blank, sentence: string): string {
  const cases = ['ttl', 'heartbeat'].includes(name) ? [`${title} (${toolOf(answer)})`, title] : [title];
  return cases.map((words) => `${words}: ${sentence}`).find(({ length }) => length <= maxStatement) ?? sentence;
}

/** Where several tools are right, it offers only the first, so that a guess rarely passes. */
export function ofBlank(questionId: string, id: string): Choice {
  const { title, brief, answers, points } = questionById(questionId)!;
  const { answer, blank } = allBlanksIn(answers).find(
    (one) => missOfBlank(questionId, one.answer, one.blank).id === id,
  )!;
  const { cue, right, wrong } = blank;
  const sentences = answer.paragraphs.flat();
  const at = sentences.findIndex((parts) => parts.includes(blank));
  const toolAt = sentences.findIndex((parts) => parts.some(isBlank));
  // A sentence can lean on the one before it, as a heartbeat does on its TTL.
  const context = [
    at > toolAt && `You chose ${toolOf(answer)}.`,
    at > 0 && at - 1 !== toolAt && `Your answer so far ends with: ${textOfSentence(sentences[at - 1]!)}`,
  ];
  const point = points.find((one) => one.id === (blank.points[0] ?? wrong[0]!.point))!;
  return {
    situation: [`${title}.`, brief, ...context].filter(Boolean).join(' '),
    question: `${cue.asks} “${sentenceUpTo(sentences[at]!, blank)}”`,
    options: [right, ...wrong].map(({ says, flaw, why = '' }) => ({ text: says, correct: !flaw, why: flaw ?? why })),
    depth: blank.points.length > 0 ? point.level : 'mid',
    remember: statementOn(title, answer, blank, textOfSentence(sentences[at]!)),
    place: point.section,
    blankNumber: blanksIn(answer).indexOf(blank),
  };
}
