// What a transcript shows besides the learner's words: their checks, menus and claims, and the stored results.
import { gapById, type Rubric } from '../rubric.ts';
import type { Interview } from './interview.ts';
import { readerOf } from './own-words.ts';

type Line = { readonly question: string; readonly reply: string };

const checkWords = { yes: 'Yes', no: 'No', unsure: 'Not sure', missing: 'Left out', 'no-lock': 'No lock' } as const;
const reviewWords = {
  found: 'You found the bug.',
  line: 'You found the wrong line, but not what breaks.',
  missed: 'You missed the wrong line.',
  cleared: 'You saw that the code is right.',
  suspected: 'You saw a bug in code that is right.',
} as const;

export function formerLinesOf(rubric: Rubric, interview: Interview, ticked: readonly number[] = []): readonly Line[] {
  const { answer, replies, repairs, readings = [], mock, isBroken } = interview;
  const turns = [answer, ...replies.flatMap(({ turn }) => turn ?? []), ...repairs];
  const label = (id: string): string => `“${gapById(rubric, id)?.label ?? id}”`;
  const lines = [
    ...turns.flatMap(({ checks = {}, picks = {} }) => [
      ...Object.entries(checks).map(([id, { result }]) => [`You checked ${label(id)}`, checkWords[result]]),
      ...Object.entries(picks).map(([id, at]) => [
        `You picked for ${label(id)}`,
        at ? 'A wrong option' : 'The right option',
      ]),
    ]),
    ...(mock?.facts ?? []).map(({ text, claimed }) => [`Your words for the fact “${text}”`, claimed?.text]),
    [mock?.change.suppose, mock?.change.options[mock.picked ?? -1]?.title],
    ...(answer.probes ?? []).map(({ given, right, why }) => [`You said ${given}, and it is ${right}`, why]),
    ['The test of your design', isBroken ? 'Your design broke.' : undefined],
    ['The code review', mock?.code?.outcome && reviewWords[mock.code.outcome]],
    ['The points in your score', ticked.flatMap((at) => rubric.points[at]?.label ?? []).join('\n')],
    ...readings.flatMap((one) =>
      Object.values(one.points).map(({ result, breakingCase }) => [
        `${result === 'flawed' ? 'Found' : 'Suspected'} by ${readerOf(one)}`,
        breakingCase,
      ]),
    ),
  ];
  const once = new Map(lines.map((line) => [line.join(), line]));
  return [...once.values()].flatMap(([question, reply]) => (question && reply ? { question, reply } : []));
}

/** Objections, picks, probes and replies to an attack. They stay in an attempt that was continued. */
export function formerRepliesOf(rubric: Rubric, interview: Interview): readonly Line[] {
  const { answer, repairs, rounds } = interview;
  const heardWays = answer.hearing.ways ?? [];
  const objections: Record<string, string> = Object.assign({}, ...[answer, ...repairs].map((one) => one.objections));
  return [
    ...Object.entries(objections).map(([gap, reply]) => ({
      question: gapById(rubric, gap)?.ask ?? 'A follow-up',
      reply,
    })),
    ...rubric.points.flatMap(({ id, label, ways }) => {
      const way = [...ways, ...heardWays.filter(({ point }) => point === id)].find(
        (one) => one.id === answer.ways?.[id],
      );
      return way ? { question: `You picked for “${label}”`, reply: way.says } : [];
    }),
    ...(answer.probes ?? []).map(({ question = 'A number', given }) => ({ question, reply: String(given) })),
    ...rounds.flatMap(({ source, text }) =>
      source !== 'shown' && text ? { question: 'What stops this fault?', reply: text } : [],
    ),
  ];
}
