// Turns a reply, from the site's language model or from a chat, into a reading. What cannot be verified is unsure.
import { z } from 'zod';
import { type Interview, type ModelReading, type ReadPoint, readResults, type Turn } from '../interview/interview.ts';
import { answerIdOf, turnsToRead } from '../interview/own-words.ts';
import { findQuote } from '../interview/sentences.ts';
import type { Rubric } from '../rubric.ts';
import { type FoundJson, findJson, type JsonFields, objectsIn } from './find-json.ts';
import { requestOpening } from './request.ts';

export const replyRefusals = {
  'other-answer': 'This reply is about another answer, or an earlier version of yours. Copy the request again.',
  request: 'This is the request. Send it to your chat, and paste what it replies.',
  'cut-off':
    'This reply is cut off or damaged. Copy all of it, up to the last }. If you did, ask your chat for valid JSON in a code block.',
  'no-json': 'This text lacks the JSON that the request asks for. Ask your chat for it.',
} as const;

export type ValidatedReply = Omit<ModelReading, 'model'> | keyof typeof replyRefusals;

/** In characters. A shorter quotation is in almost any answer, and a shorter case says only “Not applicable”. */
const limits = { minQuote: 6, minCase: 20, maxCase: 600, maxQuestion: 300 };

const resultSchema = z.string().trim().toLowerCase().pipe(z.enum(readResults));
const pointSchema = z.object({
  result: resultSchema.catch('unsure'),
  quote: z.string().trim().catch(''),
  breakingCase: z.string().catch(''),
});

/** One line, without signs that could command a terminal or reverse the text. */
export const plainLine = (text: string): string => text.replace(/[\s\p{Cc}\p{Cf}\p{Surrogate}]+/gu, ' ').trim();

function shortened(text: string): string {
  const signs = [...plainLine(text)];
  return signs.length > limits.maxCase ? `${signs.slice(0, limits.maxCase).join('')}…` : signs.join('');
}

/** Some chats end a quotation with the numbers of their sources. The index of `KEYS[1]` follows a letter. */
const withoutFootnotes = (quote: string): string => quote.replace(/(?<=[\s.,;])(?:\[\^?\d+\] ?){1,9}\.?$/, '').trim();

function readPointOf(given: unknown, turns: readonly Turn[]): ReadPoint {
  const { data } = pointSchema.safeParse(given);
  if (!data) return { result: 'unsure', quote: '' };
  const { result } = data;
  if (result === 'missing' && data.quote === '') return { result, quote: '' };
  const found =
    turns.map(({ text }) => findQuote(text, data.quote) ?? findQuote(text, withoutFootnotes(data.quote))).find(Boolean)
      ?.text ?? '';
  const quote = found.length < limits.minQuote ? '' : found;
  const breakingCase = shortened(data.breakingCase);
  const hasCase = breakingCase.length >= limits.minCase;
  // A misquoted flaw may still be real, so the learner sees its case with the test.
  if (result === 'flawed' && hasCase) return { result: quote ? 'flawed' : 'unsure', quote, breakingCase };
  if (result === 'unsure' && hasCase) return { result, quote, breakingCase };
  const isSound = quote && (result === 'missing' || (result === 'right' && !hasCase));
  return { result: isSound ? result : 'unsure', quote };
}

/** What is said about a point: under its id, or in an entry of a list that names it. */
const entriesOn = (id: string, objects: readonly JsonFields[]): readonly unknown[] =>
  objects.flatMap((one) => {
    if (id in one) return [one[id]];
    return ['id', 'requirement', 'requirementId', 'name', 'point'].some((key) => one[key] === id) ? [one] : [];
  });

/** A reply can judge a point twice, as in a draft and its correction. One “right” must not hide the other result. */
function agreedPointOf(reads: readonly ReadPoint[]): ReadPoint {
  const last = reads.at(-1) ?? { result: 'unsure', quote: '' };
  if (last.breakingCase) return last;
  const other = reads.find((one) => one.breakingCase) ?? reads.find((one) => one.result !== last.result);
  return other ? { ...other, result: 'unsure' } : last;
}

/** The example in the request has no results. */
const isReading = (one: JsonFields): boolean =>
  'answerId' in one && objectsIn(one).some(({ result }) => resultSchema.safeParse(result).success);

/** More of a reading follows the last whole one: a correction that is cut off, or points after a stray brace. */
function hasUnreadRest(found: readonly FoundJson[]): boolean {
  const last = found.findLast(({ value }) => objectsIn(value).some((one) => 'answerId' in one));
  return /(?:answerId|breakingCase)\\?["'“”]? ?: ?\\?["'“”]/.test(last?.after ?? '');
}

/** Models ask several questions at once, although they are told not to. */
function firstQuestionIn(text: string): string | undefined {
  return /^.+?\S\?(?=[\s”"]|$)/.exec(plainLine(text).slice(0, limits.maxQuestion))?.[0];
}

export function validateReply(rubric: Rubric, interview: Interview, reply: string): ValidatedReply {
  const answerId = answerIdOf(interview);
  const turns = turnsToRead(interview);
  const ids = rubric.points.map(({ id }) => id);
  const found = findJson(reply);
  const readings = found.flatMap(({ value }) => objectsIn(value)).filter(isReading);
  const objects = readings.filter((one) => one.answerId === answerId).flatMap(objectsIn);
  if (hasUnreadRest(found)) return 'cut-off';
  if (ids.every((id) => entriesOn(id, objects).length === 0)) {
    if (readings.length > 0) return 'other-answer';
    if (reply.includes(requestOpening)) return 'request';
    return /answerId|breakingCase/.test(reply) ? 'cut-off' : 'no-json';
  }
  const pointOf = (id: string): ReadPoint =>
    agreedPointOf(entriesOn(id, objects).map((one) => readPointOf(one, turns)));
  const [usesLock, asked] = ['usesLock', 'whatIf'].map((key) => objects.findLast((one) => key in one)?.[key]);
  const whatIf = typeof asked === 'string' && firstQuestionIn(asked);
  return {
    answerId,
    points: Object.fromEntries(ids.map((id) => [id, pointOf(id)])),
    ...(typeof usesLock === 'boolean' && { usesLock }),
    ...(whatIf && { whatIf }),
  };
}
