// The conversation's rules, with a hearing that each test dictates.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { beginInterview } from '../interview/begin.ts';
import { cluesOf } from '../interview/designs.ts';
import { mistakesOf } from '../interview/findings.ts';
import {
  begin,
  canAnswer,
  confirmed,
  finish,
  next,
  no,
  pick,
  play,
  repair,
  replyToAll,
  rubric,
  say,
  tasksIn,
  textOn,
  tryMove,
  yes,
} from '../interview/interview.fixture.ts';
import { latestAnswerOf, maxValues, turnOf } from '../interview/interview.ts';
import { nothingHeard } from '../interview/moves.ts';
import { answerIdOf } from '../interview/own-words.ts';
import { pickResults } from '../interview/picks.ts';
import { sentenceTextsIn } from '../interview/sentences.ts';
import { judgedAnswerOf } from './judged.ts';
import { nearestTo, sentencesOf } from './needs.ts';
import { isNearlyReady, shortfallOf, standingAfter } from './ready.ts';
import { countedPoints, missedIn, returningIn, scoreOf } from './score.ts';
import { goodLineOf, limitsOf, selfCheckOf, summaryOf } from './wording.ts';

const all = countedPoints(rubric, 'senior').map(({ id }) => id);
const last = all.at(-1);
const others = all.slice(0, -1);
const topicOf = (id) => rubric.points.find((point) => point.id === id).topic;
const rightPicks = all.map((id) => pick(id));
const allRight = Object.fromEntries(all.map((id) => [id, 'right']));
const [deciding] = rubric.deciding;
const without = (...ids) => all.filter((id) => !ids.includes(id));
const passed = finish(rubric, begin(...all));
const ready = confirmed(rubric, passed);
const lastChecks = rubric.deciding.map((id) => `confirm ${id}`);

const judged = (interview) => judgedAnswerOf(rubric, interview);
const pointIn = (interview, id) => judged(interview).points.find((point) => point.id === id);
const standingOf = (interview, state = 'nearly') =>
  standingAfter(rubric, interview, { state, level: 'senior', isOfToday: true });

test('hearing every point earns none, and right picks earn praise for the picks alone', () => {
  const heard = play(begin(...all), say(...all), say(...all));
  expect([goodLineOf(judged(heard)), shortfallOf(rubric, heard)]).toEqual([undefined, 'open']);
  expect(scoreOf(rubric, heard)).toEqual({ ticked: [], mistakes: null });
  expect(missedIn(rubric, heard)).toEqual([]);
  expect(goodLineOf(judged(passed))).toBe('All five picks were right.');
  expect(limitsOf(judged(passed))).toBe('We checked your picks, not your words.');
});

test('right picks are enough only with a Yes for each deciding sentence', () => {
  expect(tasksIn(passed)).toEqual(lastChecks);
  for (const one of [passed, play(passed, yes(deciding)), play(ready, yes(deciding, ''))])
    expect([shortfallOf(rubric, one), isNearlyReady(rubric, one)]).toEqual(['unconfirmed', false]);
  expect([tasksIn(ready), shortfallOf(rubric, ready), isNearlyReady(rubric, ready)]).toEqual([[], null, true]);
  expect(['nearly', 'ready', 'replaced'].map((state) => standingOf(ready, state).title)).toEqual([
    'Nearly ready',
    'Ready',
    'An earlier answer',
  ]);
});

test('a pick that was not judged is not counted as a wrong one', () => {
  const mixed = finish(rubric, begin(...all), { [last]: 'flawed', [all[0]]: 'other' });
  expect(goodLineOf(judged(mixed))).toBe('Three of four judged picks were right.');
});

test.each([
  ['flawed', 'fix'],
  ['missing', 'add'],
])('a %s point stays missed after a better pick or a later try, and counts as a change', (result, need) => {
  const missed = finish(rubric, begin(...all), { [last]: result });
  const retries = [[], [pick(last)], [pick(last, 'other')], [yes(last)], [repair(...all, 'more'), pick(last)]];
  for (const one of [...retries.map((moves) => play(missed, ...moves)), play(passed, pick(last, result))]) {
    expect(tasksIn(one)).toEqual([`${one.repairs.length > 0 ? 'ask' : need} ${last}`, ...lastChecks]);
    expect(goodLineOf(judged(one))).toMatch(result === 'flawed' ? /^Four of five picks were right\.$/ : /^Good pick: /);
    expect([one.stage, canAnswer(rubric, one), mistakesOf(rubric, one).length]).toEqual([
      'end',
      false,
      Number(result === 'flawed'),
    ]);
    expect(missedIn(rubric, one)).toMatchObject([{ id: last }]);
  }
  expect(pointIn(play(missed, pick(last)), last)).toMatchObject({ result, isChanged: true });
});

test('a later try covers an unjudged point only with a Yes, and a No leaves it unjudged', () => {
  const other = confirmed(rubric, finish(rubric, begin(...others), { [last]: 'other' }));
  const swapped = play(other, repair(...all));
  expect(tasksIn(swapped)).toEqual([`ask ${last}`]);
  expect(standingOf(play(swapped, yes(last))).title).toBe('Nearly ready');
  expect(shortfallOf(rubric, play(swapped, yes(last)))).toBe('another-way');
  const denied = play(swapped, no(last));
  expect([tasksIn(denied), missedIn(rubric, denied)]).toEqual([[], []]);
  expect([standingOf(denied).title, summaryOf(judged(denied))]).toEqual(['Not fully judged', 'Not fully judged']);
  expect(standingOf(denied).next).toContain('Give a new answer');
});

test('a later try’s check counts from 1, and goes on after a No', () => {
  const again = play(
    finish(rubric, begin(...all), { [deciding]: 'flawed', [last]: 'flawed' }),
    repair(...all.toReversed()),
  );
  const total = tasksIn(again).length;
  expect(selfCheckOf(judged(again)).place).toBe(`1 of ${total}`);
  const denied = play(again, no(deciding));
  expect([tasksIn(denied)[0], tasksIn(denied).at(-1)]).toEqual([`ask ${last}`, `add ${deciding}`]);
  expect(selfCheckOf(judged(denied)).place).toBe(`2 of ${total}`);
});

test('a No on an unjudged point counts as checked, and a Yes that is taken back does not', () => {
  const first = confirmed(rubric, finish(rubric, begin(...all), { [deciding]: 'other', [last]: 'flawed' }));
  const again = play(first, repair(...all.toReversed()));
  const total = tasksIn(again).length;
  expect(selfCheckOf(judged(play(again, no(deciding)))).place).toBe(`2 of ${total}`);
  expect(selfCheckOf(judged(play(again, yes(deciding), yes(deciding, '')))).place).toBe(`1 of ${total}`);
});

test('a later try shows the known flaws beside every check, also where the pick was right', () => {
  const first = finish(rubric, begin(...all), { [last]: 'flawed' });
  expect(pointIn(first, deciding).traps).toBeUndefined();
  const again = play(first, repair(...all));
  expect(tasksIn(again)).toContain(`confirm ${deciding}`);
  expect(pointIn(again, deciding).traps.length).toBeGreaterThan(1);
});

test('“Something else” gets no praise, no fix and no card, and is not weak', () => {
  const other = confirmed(rubric, finish(rubric, begin(...all), { [last]: 'other' }));
  expect(goodLineOf(judged(other))).toBe('Four picks were right.');
  expect(standingOf(other).next).toBe(
    `We can’t judge ${topicOf(last)}. Say it again and check it yourself, or get a second opinion.`,
  );
  expect([tasksIn(other), mistakesOf(rubric, other), missedIn(rubric, other)]).toEqual([[], [], []]);
  expect(scoreOf(rubric, other)).toEqual(scoreOf(rubric, passed));
  expect(shortfallOf(rubric, play(other, pick(last)))).toBe('another-way');
});

test('an answer that says little is asked about, and each No counts as a point that was left out', () => {
  const unsaid = all.slice(2);
  const vague = replyToAll(play(begin(...all.slice(0, 2)), say(...all), next, ...rightPicks));
  expect(latestAnswerOf(vague).text).toBe(textOn(...all.slice(0, 2)));
  expect(tasksIn(confirmed(rubric, vague)).toSorted()).toEqual(unsaid.map((id) => `ask ${id}`).sort());
  const denied = play(vague, ...unsaid.map(no));
  expect(tasksIn(confirmed(rubric, denied)).toSorted()).toEqual(unsaid.map((id) => `add ${id}`).sort());
  for (const one of [denied, play(denied, repair(...all), ...all.map((id) => yes(id)))]) {
    expect([shortfallOf(rubric, one), scoreOf(rubric, one)]).toEqual(['left-out', { ticked: [0, 1], mistakes: 0 }]);
    expect(returningIn(rubric, one).map(({ id }) => id)).toEqual(unsaid);
  }
});

test('a question on a point that does not decide may stay open', () => {
  expect(canAnswer(rubric, finish(rubric, begin(...rubric.deciding), allRight))).toBe(true);
});

test('a No can be taken back, and counts only for its own try', () => {
  const denied = play(passed, no(deciding));
  expect(tasksIn(denied)[0]).toBe(`add ${deciding}`);
  const takenBack = play(denied, yes(deciding, ''));
  expect([tasksIn(takenBack), scoreOf(rubric, takenBack)]).toEqual([lastChecks, scoreOf(rubric, passed)]);
  expect(tasksIn(play(denied, repair(...all, 'more')))[0]).toBe(`ask ${deciding}`);
  const deniedLater = play(ready, repair(...others), no(last));
  expect([tasksIn(deniedLater), scoreOf(rubric, deniedLater)]).toEqual([[`add ${last}`], scoreOf(rubric, passed)]);
});

test('a Yes in a later try does not take back the first try’s No, even for a sentence that both have', () => {
  const again = confirmed(rubric, play(ready, no(deciding), repair(...all, 'more')));
  const mended = play(again, yes(deciding, textOn(deciding)));
  expect([tasksIn(mended), shortfallOf(rubric, mended)]).toEqual([[], 'left-out']);
});

test('a later try that mends one point must confirm each other one that it says in other words', () => {
  const text = textOn(...all).replace(all[0], `${all[0]} anyhow`);
  const { hearing } = repair(...all);
  const shifted = hearing.points.map((one) => {
    const start = text.indexOf(`On ${one.id}`);
    return { ...one, evidence: [{ ...one.evidence[0], start, end: start + one.evidence[0].text.length }] };
  });
  const again = { kind: 'repair', text, hearing: { ...hearing, points: shifted } };
  expect(tasksIn(play(ready, no(last), again))).toEqual([`ask ${last}`, `confirm ${all[0]}`]);
  expect(tasksIn(play(ready, again))).toEqual([]);
});

test.each([
  ['more words at its end', (sentence) => sentence.replace('.', ' only at the start.')],
  ['more words at its start', (sentence) => `I never rely ${sentence.toLowerCase()}`],
])('a Yes does not pass to a sentence with %s', (_, change) => {
  const changed = change(textOn(deciding));
  const text = textOn(...all).replace(textOn(deciding), changed);
  const points = all.map((id) => {
    const words = id === deciding ? changed : textOn(id);
    const start = text.indexOf(words);
    return { id, sure: true, evidence: [{ start, end: start + words.length, text: words }] };
  });
  const again = { kind: 'repair', text, hearing: { ...repair(...all).hearing, points } };
  const mended = play(ready, no(last), again, yes(last));
  expect([tasksIn(mended), isNearlyReady(rubric, mended)]).toEqual([[`confirm ${deciding}`], false]);
  expect(tasksIn(play(mended, yes(deciding, changed)))).toEqual([]);
});

test('after a No, the points that were still to be asked about earn no tick', () => {
  const bare = finish(rubric, begin(last), Object.fromEntries(all.map((id) => [id, 'right'])));
  expect(scoreOf(rubric, bare)).toEqual(scoreOf(rubric, passed));
  expect(scoreOf(rubric, play(bare, no(deciding))).ticked).toEqual([all.indexOf(last)]);
});

test('an attempt from before the Yes needs one if a reading had not found a point', () => {
  const { needsYes: _, ...earlier } = passed;
  const reading = { answerId: answerIdOf(earlier), model: null, points: { [last]: { result: 'missing', quote: '' } } };
  expect(shortfallOf(rubric, earlier)).toBeNull();
  expect(shortfallOf(rubric, { ...earlier, readings: [reading] })).toBe('unconfirmed');
});

const [faulty] = rubric.mistakes.find(({ id }) => id === 'lock-alone').fixedBy;

test('a rule’s fault only turns its point into a question, and the pick decides', () => {
  const right = finish(rubric, begin(...all, 'lock-alone'));
  expect([tasksIn(right)[0], mistakesOf(rubric, right)]).toEqual([`ask ${faulty}`, []]);
  expect(scoreOf(rubric, right)).toEqual(scoreOf(rubric, passed));
  expect([right, play(right, yes(faulty))].map((one) => canAnswer(rubric, one))).toEqual([false, true]);
  const flawed = finish(rubric, begin(...all, 'lock-alone'), { [faulty]: 'flawed' });
  expect([tasksIn(flawed)[0], mistakesOf(rubric, flawed).length]).toEqual([`fix ${faulty}`, 1]);
});

test.each([
  ['a reply', play(begin(...all), { ...say('lock-alone'), to: faulty })],
  ['a later try', play(passed, repair(...all, 'lock-alone'))],
])('a fault in %s is no mistake', (_, begun) => {
  const done = finish(rubric, begun);
  expect([mistakesOf(rubric, done), scoreOf(rubric, done)]).toEqual([[], scoreOf(rubric, passed)]);
});

test('a fault above the level gets its follow-up, and only a flawed pick counts', () => {
  const { id, fixedBy } = rubric.mistakes.find((one) => one.id === 'blind-confirm');
  const begun = beginInterview(rubric, begin(...all, id).answer, 'mid');
  const after = (result) => finish(rubric, begun, { [fixedBy[0]]: result });
  for (const result of ['right', 'other', 'missing']) {
    expect(after(result).picks.map(({ point }) => point)).toContain(fixedBy[0]);
    expect([canAnswer(rubric, after(result)), returningIn(rubric, after(result))], result).toEqual([true, []]);
  }
  expect([tasksIn(after('flawed'))[0], shortfallOf(rubric, after('flawed'))]).toEqual([`fix ${fixedBy[0]}`, 'flaw']);
});

test('a doubtful fault changes nothing', () => {
  expect(judged(finish(rubric, begin(...all, 'lock-alone?'))).points).toEqual(judged(passed).points);
});

test('a point that was not taught is not asked, unless the learner brings it up', () => {
  const early = (ids) => confirmed(rubric, finish(rubric, { ...begin(...ids), untaught: [last] }));
  expect(goodLineOf(judged(early(others)))).toBe('All four picks were right.');
  expect([others, all].map((ids) => shortfallOf(rubric, early(ids)))).toEqual(['unasked', null]);
  expect(standingOf(early(others)).title).toBe('A good start');
});

test('one “I use no lock” covers all points about a lock, and taking it back asks the rest', () => {
  const locked = { ...rubric, points: rubric.points.map((one, at) => (at > 2 ? { ...one, onlyWith: 'lock' } : one)) };
  const lockless = finish(locked, begin(...all.slice(0, 3)), { [all[3]]: 'no-lock' });
  expect(goodLineOf(judgedAnswerOf(locked, lockless))).toBe('All three picks were right.');
  expect(canAnswer(locked, lockless)).toBe(true);
  expect(tryMove(lockless, pick(all[3]), locked).stage).toBe('follow-up');
  const withLock = play(begin(...all), next, next);
  withLock.answer.hearing.hasLock = true;
  expect(tryMove(withLock, pick(last, 'no-lock'), locked)).toBeNull();
});

test('a move is refused if it names an unknown way, point or question', () => {
  for (const move of [
    pick(last, 'no-lock'),
    { ...pick(last), way: 'unknown' },
    { ...pick(last), point: 'unknown' },
    next,
  ])
    expect(tryMove(passed, move)).toBeNull();
  expect(tryMove(begin(), { ...say(), to: 'unknown' })).toBeNull();
});

test('the latest pick names the design, before what was heard', () => {
  const begun = play(begin(...all), next, next);
  const { way } = pick(last, 'flawed');
  begun.answer.hearing.ways = [{ point: last, id: way }];
  const wayAfter = (...moves) => cluesOf(rubric, play(begun, ...moves)).ways[last];
  expect([wayAfter(), wayAfter(pick(last)), wayAfter(pick(last), pick(last, 'other'))]).toEqual([
    way,
    pick(last).way,
    undefined,
  ]);
});

test('an attempt stops growing where its import would be refused', { tags: 'slow' }, () => {
  const dismiss = { kind: 'dismiss', finding: { of: 'flaw', gap: last, quote: '' } };
  const full = play(
    passed,
    ...Array(maxValues.picks + 1)
      .fill([...rightPicks, repair(...all), dismiss])
      .flat(),
  );
  expect(interviewSchema.parse(full)).toEqual(full);
  for (const list of ['picks', 'repairs', 'dismissals'])
    expect(interviewSchema.safeParse({ ...full, [list]: [...full[list], ...full[list]] }).success).toBe(false);
});

test('after any moves, no value is lost, only right picks are enough, and the attempt imports', {
  tags: 'slow',
}, async () => {
  const ids = fc.subarray([...all, 'lock-alone', 'unusual']);
  const moves = fc.oneof(
    fc.constantFrom([next], rightPicks),
    fc.constantFrom(...all).map((id) => [no(id)]),
    ids.map((some) => [say(...some), repair(...some)]),
    fc.tuple(fc.constantFrom(...all), fc.constantFrom(...pickResults)).map((given) => [pick(...given)]),
  );
  await fc.assert(
    fc.property(ids, fc.array(moves, { maxLength: 12 }), (first, made) => {
      const interview = play(begin(...first), ...made.flat());
      const done = confirmed(rubric, finish(rubric, interview));
      for (const one of [interview, done]) expect(interviewSchema.parse(JSON.parse(JSON.stringify(one)))).toEqual(one);
      for (const list of ['replies', 'picks', 'repairs'])
        expect(done[list]).toEqual(expect.arrayContaining(interview[list]));
      expect(limitsOf(judged(done))).toMatch(/not (judge )?your words/);
      if (canAnswer(rubric, done)) for (const { point, way } of done.picks) expect(way).toBe(pick(point).way);
    }),
    { seed: 1 },
  );
});

test('an unheard deciding point is asked first, and neither a reply nor saying it again makes up for it', () => {
  const replied = finish(rubric, play(begin(...without(deciding)), { ...say(deciding), to: deciding }), allRight);
  expect(tasksIn(replied)[0]).toBe(`ask ${deciding}`);
  expect(tryMove(replied, yes(deciding))).toBeNull();
  for (const one of [replied, play(replied, repair(...all))])
    expect(shortfallOf(rubric, confirmed(rubric, one))).toBe('unconfirmed');
});

test('the learner can say Yes with their own sentence for an unheard point, and take it back', () => {
  const unheard = finish(rubric, begin(...without(deciding), 'unusual'), allRight);
  const marked = play(unheard, yes(deciding, 'On unusual.'));
  expect([canAnswer(rubric, marked), scoreOf(rubric, marked)]).toEqual([true, scoreOf(rubric, passed)]);
  expect(pointIn(marked, deciding).said).toBe('On unusual.');
  expect(interviewSchema.parse(marked)).toEqual(marked);
  expect(canAnswer(rubric, play(confirmed(rubric, marked), repair('more')))).toBe(true);
  expect(canAnswer(rubric, play(marked, yes(deciding, '')))).toBe(false);
  expect(canAnswer(rubric, play(confirmed(rubric, unheard), repair('more'), yes(deciding, 'On more.')))).toBe(false);
  expect(tryMove(unheard, yes(deciding, 'Never said.'))).toBeNull();
});

test('the worst comes first and the last check last, and each point has its whole sentence or none', () => {
  const results = { ...allRight, [last]: 'missing', [all[2]]: 'flawed' };
  const done = finish(rubric, begin(...without(all[0], deciding)), results);
  expect(tasksIn(done)).toEqual([`fix ${all[2]}`, `add ${last}`, `ask ${deciding}`, `ask ${all[0]}`, lastChecks[1]]);
  expect(judged(done).points.map(({ text }) => text)).toEqual(['', '', ...all.slice(2).map((id) => textOn(id))]);
  expect(summaryOf(judged(done))).toBe(`Fix ${topicOf(all[2])}`);
  expect(pointIn(play(done, repair(deciding)), deciding)).toMatchObject({ isFound: true, text: textOn(deciding) });
});

test.each([
  ['a flawed pick', finish(rubric, begin(...all), { [last]: 'flawed' })],
  ['a point that was left out', finish(rubric, begin(...others))],
  ['a No', play(passed, no(last))],
])('a later try mends %s only by a Yes of its own, and is then enough for the earlier day alone', (_, missed) => {
  const again = confirmed(rubric, play(missed, repair(...all, 'more')));
  expect([tasksIn(again), pointIn(again, last).isMended]).toEqual([[`ask ${last}`], false]);
  expect(isNearlyReady(rubric, again)).toBe(false);
  const mended = play(again, yes(last, 'On more.'));
  expect([tasksIn(mended), pointIn(mended, last).isMended]).toEqual([[], true]);
  expect([standingOf(mended, 'ready').title, canAnswer(rubric, mended)]).toEqual(['Nearly ready', false]);
  expect(scoreOf(rubric, mended)).toEqual(scoreOf(rubric, missed));
  expect(pointIn(play(mended, repair(...all, 'more', 'thanks')), last).isMended).toBe(false);
  for (const one of [again, mended]) expect(isNearlyReady(rubric, play(one, repair(...all)))).toBe(false);
});

test('a Yes from before the later try mends nothing, and only new words can be the nearest', () => {
  const again = play(ready, yes(last), pick(last, 'flawed'), repair(...all, 'more'));
  const point = pointIn(again, last);
  expect([tasksIn(again), point.isMended]).toEqual([[`ask ${last}`], false]);
  const added = (words) => ({ ...judged(again), earlier: point.advice, text: `${point.advice} No. ${words}` });
  const idle = added('I also watch the logs.');
  expect([nearestTo(idle, point), sentencesOf(idle)]).toEqual([
    undefined,
    [...sentenceTextsIn(point.advice), 'I also watch the logs.'],
  ]);
  expect(nearestTo(added(`Also: ${point.advice}`), point)).toMatch(/^Also: /);
});

test('an answer that was only said aloud is practised by its picks, and is never enough', () => {
  const begun = beginInterview(rubric, turnOf('', nothingHeard), 'senior');
  const aloud = finish(rubric, begun, allRight);
  expect([tasksIn(aloud), limitsOf(judged(aloud))]).toEqual([[], 'We checked only your picks.']);
  expect([scoreOf(rubric, aloud), missedIn(rubric, aloud), missedIn(rubric, begun)]).toEqual([
    scoreOf(rubric, passed),
    [],
    [],
  ]);
  expect(isNearlyReady(rubric, aloud)).toBe(false);
  for (const one of [aloud, confirmed(rubric, play(aloud, repair(...all)))]) {
    expect(shortfallOf(rubric, one)).toBe('aloud');
    expect(standingOf(one, 'ready').title).not.toBe('Ready');
  }
  expect(shortfallOf(rubric, finish(rubric, begun, { ...allRight, [last]: 'flawed' }))).toBe('flaw');
});
