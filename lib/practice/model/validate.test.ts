import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mistakesOf } from '../interview/findings.ts';
import { begin, hearing, play, rubric, say } from '../interview/interview.fixture.ts';
import { turnOf } from '../interview/interview.ts';
import { withReading } from '../interview/readings.ts';
import { pickedTopicsIn } from './pick-facts.ts';
import { breakingCase, replyFor, whatIf } from './reply.fixture.ts';
import { readingRequest } from './request.ts';
import { replyRefusals, validateReply } from './validate.ts';

const text = 'I’d SET seat:{id} to "held", say “taken” WHERE free > 0.\nThe hold ends after ten minutes.';
const interview = { ...begin(), answer: turnOf(text, hearing()) };
const { prompt } = readingRequest(rubric, 'Sell each seat once.', interview);
const id = 'expiring-hold';
const reply = replyFor(prompt, { [id]: 'flawed' });
const validate = (given: string) => validateReply(rubric, interview, given);
const curly = (json: string) => json.replace(/(?<=^|[\s{]\\?)"/g, '“').replaceAll('"', '”');

test('the request has the question, the requirements, the answer and the replies', () => {
  const request = readingRequest(rubric, 'Sell each seat once.', play(interview, say('payment-order'))).prompt;
  for (const part of [
    'Sell each seat once.',
    rubric.points[0].text,
    text,
    interview.whatIfs[0].question,
    'On payment-order.',
  ])
    expect(request).toContain(part);
});

test('only a chat is asked for a code block', () => {
  const forChat = readingRequest(rubric, 'Sell each seat once.', interview, 'chat').prompt;
  expect(forChat).toBe(prompt.replace('in English:', 'in English, in one code block:'));
  expect(forChat).toContain('code block');
});

const { answerId, usesLock, whatIf: _, whatIfReply, ...points } = JSON.parse(reply);
const listed = Object.entries(points).map(([requirement, read]) => ({ requirement, ...read }));
const cited = (mark: string) => reply.replace(/",\n(?= +"breakingCase")/g, `${mark}",\n`);
const withoutWhatIf = JSON.stringify({ answerId, usesLock, ...points });

/** Each ends with its last bracket. */
const shapes = Object.entries({
  'Gemini’s citations': cited(' [cite: 4, 5]').replaceAll('"quote"', '[cite_start]"quote"'),
  'ChatGPT’s citations': cited('【4:0†source】:contentReference[oaicite:0]{index=0}\ue200cite\ue202turn0file0\ue201'),
  footnotes: cited(' [1][2]'),
  'footnotes that touch a word': cited('[1][2]'),
  'footnotes after a value': reply.replaceAll('"flawed"', '"flawed" [1]'),
  'DeepSeek’s citations': cited('[citation:1]'),
  'a link to a source': cited(' ([example.org](https://example.org/a))'),
  'Gemini’s spans': cited('[span_0](end_span)').replaceAll('"quote"', '[span_0](start_span)"quote"'),
  'its id in a part of its own': JSON.stringify({ meta: { answerId, usesLock }, points, whatIf, whatIfReply }),
  'its id in each entry of a list': JSON.stringify(
    listed.map((one) => ({ answerId, usesLock, whatIf, whatIfReply, ...one })),
  ),
  'nested points': JSON.stringify({ answerId, usesLock, requirements: points, whatIf, whatIfReply }),
  'nested points first': JSON.stringify({ points, answerId, usesLock, whatIf, whatIfReply }),
  'a list of points': JSON.stringify({ answerId, usesLock, whatIf, whatIfReply, results: listed }),
  'an outer key': `{"review": ${reply}}`,
  'an outer list': `[${reply}]`,
  comments: reply.replaceAll('{\n', "{ // it's read: }\n"),
  'bare keys and single quotes': reply.replace(/"(\w+)":/g, '$1:').replace(/(?<!\\)"/g, "'"),
  'Markdown escapes': reply.replaceAll('{id}', '\\{id\\}'),
});
const wholeReplies = [reply, curly(reply), withoutWhatIf, ...shapes.map(([, shape]) => shape)];

test.each([
  ...shapes,
  ['thinking without its opening tag', `Hmm. ${replyFor(prompt)}</think>\n${reply}`],
  ['other JSON around it', `You store {seat: 1, by: ... and {"ttl": 5}.\n${reply}\nTry {"ttl": 9} or {ttl: ...}.`],
  ['prose that looks like keys', `On "booking": ${reply}\nNote the "breakingCase": it matters.`],
  ['a block quote and invisible spaces', reply.replace(/^/gm, '> \u200b')],
  ['the request after it', `${reply}\n${prompt}`],
  ['prose and a fence', `Sure! Here is {my} review:\n\n\`\`\`json\n${reply}\n\`\`\`\nAsk me about {anything}.`],
  [
    'a summary that agrees',
    replyFor(
      prompt,
      { [id]: 'flawed' },
      { summary: Object.fromEntries(listed.map((one) => [one.requirement, one.result])) },
    ),
  ],
  [
    'a question that names its point',
    replyFor(prompt, { [id]: 'flawed' }, { whatIf: { point: id, question: whatIf } }),
  ],
  ['a note on empty cases', `${reply}\nI left \`"breakingCase": ""\` where there is no flaw.`],
  ['curly quotes', curly(reply)],
  ['Windows line ends and hard spaces', `\ufeff${reply.replaceAll('\n  ', '\r\n\u00a0\u00a0')}`],
  ['a comma at the end', reply.replace(/\n}$/, ',\n}')],
  ['lost backslashes', reply.replaceAll('\\"', '"')],
  ['broken lines', reply.replaceAll(' both ', '\nboth ')],
  ['capitals', reply.replaceAll('"right"', '"Right"')],
  ['the request before it', `You said:\n${prompt}\nChat said:\n${reply}`],
  ['thinking', `<think>${replyFor(prompt)}</think>${reply}`],
])('a reply with %s reads like a clean one', (_, pasted) => {
  expect(validate(reply)).toMatchObject({ whatIf, points: { [id]: { result: 'flawed', breakingCase } } });
  expect(validate(pasted)).toEqual(validate(reply));
});

test.each([
  [{ quote: 'the hold  ends after ten minutes' }, 'right'],
  [{ quote: 'The hold ends after five minutes' }, 'unsure'],
  [{ quote: 'WHERE free >= 0' }, 'unsure'],
  [{ quote: rubric.points[0].text }, 'unsure'],
  [{ quote: 'The hold[1]' }, 'unsure'],
  [{ quote: '' }, 'unsure'],
  [{ quote: 'The' }, 'unsure'],
  [{ breakingCase }, 'unsure'],
  [{ breakingCase: [breakingCase] }, 'unsure'],
  [{ breaking_case: breakingCase }, 'unsure'],
  [{ revised: { result: 'flawed' } }, 'unsure'],
  [{ correction: points[id] }, 'unsure'],
  [{ reason: 'The hold has an end, as it should.' }, 'right'],
  [{ result: 'flawed', quote: 'I use no index' }, 'unsure'],
  [{ result: 'flawed', breakingCase: '' }, 'unsure'],
  [{ result: 'excellent' }, 'unsure'],
  [{ result: 'missing' }, 'missing'],
])('%j is %s', (fields, result) => {
  expect(validate(replyFor(prompt, { [id]: fields })).points[id].result).toBe(result);
});

test('a reply needs no “what if”', () => {
  expect(validate(withoutWhatIf)).toEqual({ ...validate(reply), whatIf: undefined, whatIfReply: undefined });
});

test('the reply to its “what if” is optional, and is kept as one short line', () => {
  const kept = (whatIfReply) => validate(replyFor(prompt, {}, { whatIfReply })).whatIfReply;
  for (const unusable of [undefined, '', 'N/A', { text: breakingCase }]) expect(kept(unusable)).toBeUndefined();
  expect(kept('I retry.\n'.repeat(200))).toMatch(/^I retry.{593}…$/);
});

test.each(['unsure', 'partly wrong'])('the result “%s” keeps its breaking case for the learner', (result) => {
  const reading = { ...validate(replyFor(prompt, { [id]: { result, breakingCase } })), model: null };
  expect(reading.points[id].result).toBe('unsure');
  expect(mistakesOf(rubric, withReading(interview, reading))).toEqual([breakingCase]);
});

test('a reply that is cut off anywhere is refused', { tags: 'slow' }, () => {
  for (const whole of wholeReplies) {
    const cuts = Array.from({ length: whole.length }, (_, end) => whole.slice(0, end));
    expect(cuts.filter((cut) => typeof validate(cut) !== 'string')).toEqual([]);
  }
});

test('a whole draft does not stand in for its cut-off correction', () => {
  expect(validate(`${replyFor(prompt)}\nOn second thought:\n${reply.slice(0, -9)}`)).toBe('cut-off');
});

test.each([
  ['is damaged', reply.replace('"flawed"', 'flawed')],
  ['is cut off', `{"${id}": {"result": "fla`],
  ['names no point', JSON.stringify(points[id])],
])('a reply is refused if a flaw before or after it %s', (_, flaw) => {
  for (const parts of [
    [flaw, replyFor(prompt)],
    [replyFor(prompt), flaw],
  ])
    expect(validate(parts.join('\nOr:\n'))).toBe('cut-off');
});

test('a stray brace does not drop the points after it', () => {
  expect(validate(reply.replace('  },', '  }},'))).toBe('cut-off');
});

test.each([
  ['an earlier reply', `${reply}\n${replyFor(prompt)}`],
  ['a later reply', `${replyFor(prompt)}\n${reply}`],
  ['a bare correction', `${replyFor(prompt)}\n{"${id}": {"result": "flawed"}}`],
  ['a correction with a miscopied id', `${replyFor(prompt)}\n${reply.replace(answerId, 'answer-1')}`],
  ['a sentence', `${replyFor(prompt)}\nCorrection: ${id} is flawed.`],
  ['a nested part', replyFor(prompt, {}, { corrections: points })],
  ['a summary', replyFor(prompt, {}, { summary: { [id]: 'flawed' } })],
])('a point is not right if %s calls it flawed', (_, pasted) => {
  expect(validate(pasted).points[id].result).toMatch(/flawed|unsure/);
});

test('a text that is no reply to this answer is refused with the reason', () => {
  const other = replyFor(readingRequest(rubric, '', begin(id)).prompt);
  expect([other, prompt, reply.slice(0, 600), reply.slice(200), 'Looks good!'].map(validate)).toEqual([
    'other-answer',
    'request',
    'cut-off',
    'cut-off',
    'no-json',
  ]);
});

test('a second result for a point cannot hide its flaw', () => {
  expect(validate(reply.replace('"flawed"', '"flawed", "breakingCase": "", "result": "right"'))).toBe('cut-off');
});

test('a long run of unmatched quotes is refused', () => {
  expect(validate(`${'{"answerId":'.repeat(4)}[${"'”[1".repeat(4900)}}}}}`)).toBe('cut-off');
});

test('only the first question is asked, without control characters', () => {
  expect(validate(replyFor(prompt, {}, { whatIf: 'What if\u001b it\nfails? And then?' })).whatIf).toBe(
    'What if it fails?',
  );
});

test('a damaged reply is refused, or quotes only the answer and never calls its flaw right', {
  tags: 'slow',
}, async () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom(...'{}[]",:\\“”\n', "'", '//', '/*', '[cite: 1]', '"result":"right",'),
  );
  const edits = fc.array(fc.tuple(fc.nat(reply.length), fc.nat(40), piece), { maxLength: 4 });
  await fc.assert(
    fc.property(fc.constantFrom(...wholeReplies), edits, (whole, all) => {
      const read = validate(
        all.reduce((now, [at, cut, added]) => now.slice(0, at) + added + now.slice(at + cut), whole),
      );
      if (typeof read === 'string') return read in replyRefusals;
      return (
        read.points[id].result !== 'right' && Object.values(read.points).every(({ quote }) => text.includes(quote))
      );
    }),
    { numRuns: 1000 },
  );
});

test('a model can pick only our topics', () => {
  expect(['{"topics":[]}', '{"topics":["the moon"]}', 'We have nine regions.'].map(pickedTopicsIn)).toEqual([
    [],
    null,
    null,
  ]);
});
