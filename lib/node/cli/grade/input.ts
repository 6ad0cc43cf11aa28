// Reads the arguments of `npm run grade --`, and the answer in any encoding that editors and shells save.
import { parseArgs } from 'node:util';
import { allQuestions, type CourseQuestion, questionById } from '#lib/node/course/practice/questions.ts';
import { type Gap, gapById, gapsOf, maxAnswer } from '#lib/practice/rubric.ts';
import { UsageError } from '../usage-error.ts';

/** Longer names for three of the questions. */
const aliases = new Map([
  ['leader-election', 'leader'],
  ['rate-limiting', 'rate-limit'],
  ['file-access', 'file'],
]);

export function usage(): string {
  const names = allQuestions().map(({ id }) => [...aliases].find(([, short]) => short === id)?.[0] ?? id);
  return `Usage: npm run grade -- QUESTION [--json] [--model | --reply-to ID] < answer.txt\n       npm run grade -- --ask [--json] < question.txt\nQuestions: ${names.join(', ')}`;
}

type Asked = {
  readonly question: CourseQuestion;
  readonly json: boolean;
  readonly replyTo: Gap | undefined;
  readonly usesModel: boolean;
};

function gapOf(question: CourseQuestion, id: string | boolean): Gap {
  const gap = typeof id === 'string' ? gapById(question, id.toLowerCase()) : undefined;
  if (gap) return gap;
  const ids = gapsOf(question).map((one) => one.id);
  throw new UsageError(`--reply-to needs a point or a mistake of ${question.id}: ${ids.join(', ')}`);
}

export function readArguments(args: string[]): 'help' | Asked | { readonly ask: true; readonly json: boolean } {
  const { values, positionals } = parseArgs({ args, strict: false, options: { 'reply-to': { type: 'string' } } });
  if (values.help || values.h) return 'help';
  const unknown = Object.keys(values).find((flag) => !['json', 'reply-to', 'ask', 'model'].includes(flag));
  if (unknown) throw new UsageError(`There is no option --${unknown}.\n${usage()}`);
  const [name, extra] = positionals.map((word) => word.toLowerCase());
  const json = values.json !== undefined;
  const id = values['reply-to'];
  const usesModel = values.model !== undefined;
  if (usesModel && (values.model !== true || extra !== undefined || values.ask || id !== undefined))
    throw new UsageError(
      `--model has LLM_MODEL read a whole answer. It takes no value, --ask or --reply-to.\n${usage()}`,
    );
  if (values.ask !== undefined && (values.ask !== true || id !== undefined))
    throw new UsageError(`--ask reads its question from the input, and takes no value and no --reply-to.\n${usage()}`);
  if (values.ask && name === undefined) return { ask: true, json };
  if (name === undefined || extra !== undefined) throw new UsageError(`Name one question.\n${usage()}`);
  const question = questionById(aliases.get(name) ?? name);
  if (!question) throw new UsageError(`There is no question '${name}'.\n${usage()}`);
  // All questions have the same topics.
  if (values.ask) return { ask: true, json };
  return { question, json, usesModel, replyTo: id === undefined ? undefined : gapOf(question, id) };
}

function decode(bytes: Buffer): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || second === 0) return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || first === 0) return new TextDecoder('utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

export async function readAnswer(input: AsyncIterable<Buffer>, max = maxAnswer): Promise<string> {
  const tooLong = new UsageError(`The text can have at most ${max} characters.`);
  let bytes = Buffer.alloc(0);
  for await (const chunk of input) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > 4 * maxAnswer) throw tooLong;
  }
  const text = decode(bytes);
  if (text.includes('\0') || /^(%PDF|\{\\rtf)/.test(text))
    throw new UsageError('The input is not plain text. Save it as a UTF-8 text file.');
  if (text.trimEnd().length > max) throw tooLong;
  return text;
}
