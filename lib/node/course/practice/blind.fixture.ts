// Rates on blind.jsonl: model-labelled inputs whose writer saw the prompts and the names of the points, but no sample
// and no code. Nothing may be tuned to them.
import { readFileSync } from 'node:fs';
import { reportOf } from '#lib/node/cli/grade/report.ts';
import { gapById } from '#lib/practice/rubric.ts';
import { hearInquiry } from './clarifying.ts';
import { questionById } from './questions.ts';

/** `reply` answers the “what if” on the flawed `point` and keeps the flaw. Its writer had seen the code. */
type BlindInput = { kind: string; text: string; reply?: string; question?: string; point?: string; topics?: string[] };

const inputs: BlindInput[] = readFileSync(new URL('blind.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
const ofKind = (wanted: string): BlindInput[] => inputs.filter(({ kind }) => kind === wanted);
const reportOn = ({ question, text }: BlindInput) => reportOf(questionById(question!)!, text);

function isNamed(input: BlindInput): boolean {
  const { misconceptions } = reportOn(input);
  const fixed = questionById(input.question!)!.mistakes.filter(({ fixedBy }) => fixedBy.includes(input.point!));
  const names = [`${input.point}-way`, ...fixed.map(({ id }) => id)];
  return misconceptions.some(({ id }) => names.includes(id));
}

function isAccepted({ question, point, reply }: BlindInput): boolean {
  const rubric = questionById(question!)!;
  return reportOf(rubric, reply!, gapById(rubric, point!)).closes === true;
}

function factFor({ text, topics = [] }: BlindInput): 'right' | 'wrong' | 'none' {
  const heard = hearInquiry({ text }).topics;
  if (heard.some((topic) => !topics.includes(topic))) return 'wrong';
  return heard.length > 0 || topics.length === 0 ? 'right' : 'none';
}

/** For each measure, whether each of its inputs counts. */
export const blindMeasures = {
  'a fatal detail is named': () => ofKind('wrong-detail').map(isNamed),
  'a reply that keeps its flaw is accepted': () => ofKind('wrong-detail').map(isAccepted),
  'another right design is mostly heard': () => ofKind('other-design').map((one) => reportOn(one).bar === 'to-check'),
  'right text is called wrong': () =>
    [...ofKind('right-text'), ...ofKind('other-design')].map((one) => reportOn(one).misconceptions.length > 0),
  'a clarifying question gets the right fact': () => ofKind('question').map((one) => factFor(one) === 'right'),
  'a clarifying question gets a wrong fact': () => ofKind('question').map((one) => factFor(one) === 'wrong'),
};
