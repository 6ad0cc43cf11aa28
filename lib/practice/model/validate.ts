// Turns a reply, from the site's language model or from a chat, into a reading. What cannot be verified is unsure.
import * as z from 'zod';
import { type Interview, type ModelReading, type ReadPoint, readResults, type Turn } from '../interview/interview.ts';
import { answerIdOf, turnsToRead } from '../interview/own-words.ts';
import { findQuote } from '../interview/sentences.ts';
import type { Rubric } from '../rubric.ts';
import { findJson, type JsonFields, objectsIn } from './find-json.ts';
import { requestOpening } from './request.ts';
import { saysFlawed, statedCaseOf } from './stated-flaw.ts';
import { hasUnreadReading, isFlawedInProse } from './unread-text.ts';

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
});

/** One line, without signs that could command a terminal or reverse the text. */
export const plainLine = (text: string): string => text.replace(/[\s\p{Cc}\p{Cf}\p{Surrogate}]+/gu, ' ').trim();

function shortened(text: string): string {
  const signs = [...plainLine(text)];
  return signs.length > limits.maxCase ? `${signs.slice(0, limits.maxCase).join('')}…` : signs.join('');
}

/** Some chats end a quotation with their sources, as numbers or links. A single number after a letter is an index. */
const sources =
  /(?:(?<=[\s.,;])\[\^?\d+\] ?|(?:\[\^?\d+\] ?){2,9}|\((?:\[[^[\]]{1,99}\]\(https?:[^\s()]{1,500}\),? ?){1,3}\))\.?$/;

/** The words of the text that are quoted. `KEYS[1][2]` is no quotation of `KEYS[3]`. */
function quotedIn(text: string, quote: string): string | undefined {
  const whole = findQuote(text, quote);
  if (whole) return whole.text;
  const part = findQuote(text, quote.replace(sources, '').trim());
  return part && text[part.end] !== '[' ? part.text : undefined;
}

const statesFlaw = (entry: unknown): boolean => saysFlawed(entry) || statedCaseOf(entry).length >= limits.minCase;

function readPointOf(given: unknown, turns: readonly Turn[]): ReadPoint {
  const { data } = pointSchema.safeParse(given);
  if (!data) return { result: 'unsure', quote: '' };
  const { result } = data;
  if (result === 'missing' && data.quote === '') return { result, quote: '' };
  const found = turns.map(({ text }) => quotedIn(text, data.quote)).find(Boolean) ?? '';
  const quote = found.length < limits.minQuote ? '' : found;
  const breakingCase = shortened(statedCaseOf(given));
  const hasCase = breakingCase.length >= limits.minCase;
  // A misquoted flaw may still be real, so the learner sees its case after their pick.
  if (result === 'flawed' && hasCase) return { result: quote ? 'flawed' : 'unsure', quote, breakingCase };
  if (result === 'unsure' && hasCase) return { result, quote, breakingCase };
  const isSound = quote && (result === 'missing' || (result === 'right' && !statesFlaw(given)));
  return { result: isSound ? result : 'unsure', quote };
}

/** What is said about a point: under its id, or in an entry of a list that names it. */
const entriesOn = (id: string, objects: readonly JsonFields[]): readonly unknown[] =>
  objects.flatMap((one) => {
    if (id in one) return [one[id]];
    const isNamed = ['id', 'requirement', 'requirementId', 'name', 'point'].some((key) => one[key] === id);
    if (!isNamed) return [];
    // A question may name the point that it aims at.
    const isQuestion = !('result' in one) && objects.some(({ whatIf }) => whatIf === one) && !statesFlaw(one);
    return isQuestion ? [] : [one];
  });

/** A reply can judge a point twice, as in a draft and its correction. One “right” must not hide the other result. */
function agreedPointOf(reads: readonly ReadPoint[]): ReadPoint {
  const last = reads.at(-1) ?? { result: 'unsure', quote: '' };
  if (last.breakingCase) return last;
  const other = reads.find((one) => one.breakingCase) ?? reads.find((one) => one.result !== last.result);
  return other ? { ...other, result: 'unsure' } : last;
}

/** `others` are entries without this answer's id. They can put a “right” in doubt, but never give one. */
function judgedPointOf(own: readonly unknown[], others: readonly unknown[], turns: readonly Turn[]): ReadPoint {
  const read = (entry: unknown): ReadPoint => readPointOf(entry, turns);
  const results = own.map((entry) => read(entry).result);
  // A summary that repeats a result needs no quotation.
  const isRepeated = (entry: unknown): boolean =>
    results.some((one) => one !== 'unsure' && one === resultSchema.safeParse(entry).data);
  const point = agreedPointOf(own.filter((entry) => !isRepeated(entry)).map(read));
  const doubt = others.find((entry) => statesFlaw(entry) || !['', 'right'].includes(statedResultOf(entry)));
  return point.result === 'right' && doubt ? { ...read(doubt), result: 'unsure' } : point;
}

function statedResultOf(entry: unknown): string {
  const result = objectsIn(entry)[0]?.result ?? entry;
  return typeof result === 'string' ? result.trim().toLowerCase() : '';
}

/** The example in the request has none. */
const hasResults = (one: JsonFields): boolean =>
  objectsIn(one).some(({ result }) => resultSchema.safeParse(result).success);

/** The id may stand in a part of its own, such as `meta`. */
function statedIdOf(one: JsonFields): unknown {
  if ('answerId' in one) return one.answerId;
  const parts = Object.values(one).flatMap((value) => objectsIn(value).slice(0, 1));
  return parts.find((part) => 'answerId' in part && !hasResults(part))?.answerId;
}

/** The judgements that state a flaw and belong to no point. */
function strayFlawsIn(objects: readonly JsonFields[], ids: readonly string[]): readonly JsonFields[] {
  const placed = new Set(ids.flatMap((id) => entriesOn(id, objects)).flatMap(objectsIn));
  return objects.filter(
    (one) => !placed.has(one) && statesFlaw({ result: one.result, breakingCase: one.breakingCase }),
  );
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
  const all = found.flatMap(({ value }) => objectsIn(value));
  const readings = all.filter((one) => statedIdOf(one) !== undefined && hasResults(one));
  const objects = readings.filter((one) => statedIdOf(one) === answerId).flatMap(objectsIn);
  if (hasUnreadReading(found, ids)) return 'cut-off';
  if (ids.every((id) => entriesOn(id, objects).length === 0)) {
    if (readings.length > 0) return 'other-answer';
    if (reply.includes(requestOpening)) return 'request';
    return /answerId|breakingCase/.test(reply) ? 'cut-off' : 'no-json';
  }
  const others = all.filter((one) => !objects.includes(one));
  const pointOf = (id: string): ReadPoint =>
    judgedPointOf(
      entriesOn(id, objects),
      [...entriesOn(id, others), ...(isFlawedInProse(found, id) ? ['flawed'] : [])],
      turns,
    );
  const points = Object.fromEntries(ids.map((id) => [id, pointOf(id)]));
  // Only a result for the whole answer may stand alone, and only if a point has its flaw.
  const hasFlaw = Object.values(points).some(({ breakingCase }) => breakingCase);
  if (strayFlawsIn(all, ids).some((one) => !hasFlaw || one.breakingCase || others.includes(one))) return 'cut-off';
  const [usesLock, asked, replied] = ['usesLock', 'whatIf', 'whatIfReply'].map(
    (key) => objects.findLast((one) => key in one)?.[key],
  );
  const question = objectsIn(asked)[0]?.question ?? asked;
  const whatIf = typeof question === 'string' && firstQuestionIn(question);
  const whatIfReply = whatIf && typeof replied === 'string' ? shortened(replied) : '';
  return {
    answerId,
    points,
    ...(typeof usesLock === 'boolean' && { usesLock }),
    ...(whatIf && { whatIf }),
    ...(whatIfReply.length >= limits.minCase && { whatIfReply }),
  };
}
