// From an answer to its verdict, with the real model: what is said back, what is probed, and what meets the bar.
import { describe, expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { detailsOf } from '#lib/practice/interview/details.ts';
import { firstFix } from '#lib/practice/interview/first-fix.ts';
import { nextGap } from '#lib/practice/interview/gaps.ts';
import { beginInterview, subjectOf } from '#lib/practice/interview/interview.ts';
import { advance, opened } from '#lib/practice/interview/moves.ts';
import { currentProbe, examinedIn } from '#lib/practice/interview/probes.ts';
import { scoreOf } from '#lib/practice/interview/score.ts';
import { verdictOf } from '#lib/practice/interview/verdict.ts';
import { headingOf } from '#lib/practice/interview/wording.ts';
import { maxAnswer } from '#lib/practice/rubric.ts';
import { chance, shuffled } from '#lib/seeded-random.ts';
import { allLessons } from '../lessons.ts';
import { hearAnswer } from './grader.ts';
import { checks, knowing, playOut } from './play.fixture.ts';
import { allQuestions, questionById } from './questions.ts';
import { strongAnswer } from './strong-answer.ts';

const transfer = questionById('transfer');
const subject = subjectOf(transfer, targetOf('transfer'));
const start = (text: string, id = 'transfer', seed = 1) =>
  opened(questionById(id), { ...beginInterview(text, hearAnswer(id, text), 'senior'), seed });
const debiting = (debit: string) =>
  `One database, so no distributed lock. Debit and credit go in one transaction. ${debit} I update the accounts in id order. The client's transfer id goes in the same transaction under a unique constraint.`;
const covered = debiting('The debit is UPDATE accounts SET balance = balance - amount WHERE balance >= amount.');
const positive = covered.replace('>= amount', '> 0');
const vague = debiting('The debit is a conditional update, and I check the row count.');
const debitIn = (interview) => detailsOf(transfer, interview).find(({ point }) => point.id === 'guarded-debit');
const heading = (interview) => headingOf(verdictOf(transfer, interview), true);
const debitPlace = transfer.points.findIndex(({ id }) => id === 'guarded-debit');

test('no bar is met before the probes, and passed probes are no prompts', () => {
  const begun = start(covered);
  expect([begun.stage, heading(begun)]).toEqual(['design', 'Senior bar not checked']);
  expect(heading(advance(subject, begun, { kind: 'next' }))).toBe('Senior bar not checked');
  const { interview, taps } = playOut('transfer', covered);
  expect([heading(interview), taps]).toEqual(['Senior bar met on your own', 4]);
  expect(interviewSchema.parse(JSON.parse(JSON.stringify(interview)))).toEqual(interview);
});

test('an attempt from before the probes keeps its verdict', () => {
  expect(heading(beginInterview(covered, hearAnswer('transfer', covered), 'senior'))).toBe(
    'Senior bar met on your own',
  );
});

test('the right reply follows from the learner’s own condition, and the flaw is named after it', () => {
  const begun = start(positive);
  expect(debitIn(begun).way.says).toBe('`balance > 0`');
  const own = currentProbe(transfer, begun);
  const mended = advance(subject, begun, {
    kind: 'way',
    id: 'guarded-debit',
    way: transfer.points[debitPlace].ways[0].id,
  });
  expect(own.point).toBe('guarded-debit');
  expect(verdictOf(transfer, mended).prompts).toBe(1);
  const { interview, isMet } = playOut('transfer', positive);
  const [has, amount] = /has (\d+).* of (\d+)/.exec(own.question).slice(1).map(Number);
  expect(own.right).toBe(Math.ceil(has / amount));
  expect([isMet, interview.stage, nextGap(transfer, interview)]).toEqual([false, 'findings', undefined]);
  expect(firstFix(transfer, interview).finding).toBe('Ann has 1 and sends 100: your condition lets that through.');
});

test('a detail that was not read is completed first, at no cost, and a wrong option fails the bar', () => {
  const begun = start(vague);
  expect([debitIn(begun).way, currentProbe(transfer, begun)]).toEqual([undefined, undefined]);
  expect(advance(subject, begun, { kind: 'probe', given: 1 })).toBeNull();
  expect(heading(playOut('transfer', vague).interview)).toBe('Senior bar met, after you completed one detail');
  const { isMet, interview } = playOut('transfer', vague, { ...knowing, way: (ways) => ways.find(({ flaw }) => flaw) });
  expect([isMet, scoreOf(transfer, interview.answer).ticked.includes(debitPlace)]).toEqual([false, false]);
});

test('a point that was left out gets a follow-up, and one that was not understood is asked for as a prompt', () => {
  const short =
    'No distributed lock. Debit and credit go in one transaction, WHERE balance >= amount. The client’s id is unique.';
  expect(start(short).stage).toBe('findings');
  const text = covered.replace(
    'I update the accounts in id order.',
    'For the matter of Ann and Bob I do just what my grandmother always taught me to do at a narrow door.',
  );
  expect(playOut('transfer', text)).toMatchObject({ isMet: true, prompts: 1 });
});

test('a suspected mistake is tried on a case first', () => {
  const question = questionById('kubernetes-leader');
  const suspected = checks
    .filter((one) => one.question === question.id)
    .map(({ text }) => start(text, question.id))
    .filter(({ answer }) => answer.hearing.mistakes.some(({ id, sure }) => id === 'fresh-key' && !sure));
  expect(suspected.length).toBeGreaterThan(1);
  for (const interview of suspected) expect(examinedIn(question, interview)[0].point.id).toBe('stable-key');
});

test('the design is fixed from the first probe on, and one wrong reply fails the bar', () => {
  const begun = start(covered);
  const probe = currentProbe(transfer, begun);
  const missed = advance(subject, begun, { kind: 'probe', given: probe.right + 1 });
  expect(advance(subject, missed, { kind: 'way', id: 'guarded-debit', way: 'written' })).toBeNull();
  const replies = [probe.right + 1];
  const { isMet, interview } = playOut('transfer', covered, {
    ...knowing,
    reply: ({ right }) => replies.pop() ?? right,
  });
  expect(isMet).toBe(false);
  expect(firstFix(transfer, interview).finding).toBe(`You said ${probe.right + 1}, and it is ${probe.right}.`);
});

test('the numbers differ from one attempt to the next', () => {
  const questions = [1, 2, 3, 4, 5, 6].map((seed) => currentProbe(transfer, start(covered, 'transfer', seed)).question);
  expect(new Set(questions).size).toBeGreaterThan(3);
});

test('a design without a lock gets no point and no follow-up about one', () => {
  const stampede = questionById('cache-stampede');
  const text = 'A background job recomputes the list every minute and overwrites the key. Requests only ever read it.';
  const interview = { ...start(text, 'cache-stampede'), stage: 'findings', followUps: [] };
  expect(stampede.points.some(({ onlyWith }) => onlyWith)).toBe(true);
  expect(verdictOf(stampede, interview).expected.filter(({ onlyWith }) => onlyWith)).toEqual([]);
  const { followUps } = Array.from({ length: 6 }).reduce(
    (now) => advance(subjectOf(stampede, targetOf('cache-stampede')), now, { kind: 'next' }) ?? now,
    interview,
  );
  expect(
    [...stampede.points, ...stampede.mistakes].filter(
      (gap) => gap.onlyWith && followUps.some((one) => one.gap === gap.id),
    ),
  ).toEqual([]);
});

describe('words without a design meet the bar at most 1 time in 20, with guessed probes', () => {
  const strong = (question) => strongAnswer(question).join('\n\n');
  const bySentence = (question, change) =>
    strong(question).replace(/[^.\n]+/g, (sentence) => ` ${change(sentence.trim().split(' ')).join(' ')}`);
  const lessonText = (slug) =>
    allLessons()
      .find((lesson) => lesson.slug === slug)
      .body.replace(/<[^>]*>/g, ' ');
  const inputs = {
    'shuffled answers': (question) => [
      bySentence(question, (words) => words.toReversed()),
      bySentence(question, (words) => shuffled(words, chance(1))),
    ],
    'bare labels': ({ points }) => [
      points.map(({ label }) => label).join('. '),
      points.map(({ ways }) => ways[0].says).join('. '),
    ],
    'pasted lessons': ({ lessons }) => lessons.slice(0, 2).map((slug) => lessonText(slug).slice(0, maxAnswer)),
    'another question’s strong answer': (question) =>
      allQuestions().flatMap((other) => (other === question ? [] : strong(other))),
  };
  const rounds = 60;

  describe.each(Object.entries(inputs))('%s', (_, textsOf) => {
    for (const question of allQuestions())
      test(question.id, () => {
        for (const text of textsOf(question)) {
          const hearing = hearAnswer(question.id, text);
          if (!playOut(question.id, text, knowing, 0, hearing).interview.answer.probes) continue;
          const draw = chance(text.length);
          const guessing = {
            way: (ways) => ways[draw(ways.length)],
            reply: ({ options }) => options[draw(options.length)],
          };
          const met = Array.from(
            { length: rounds },
            (_, seed) => playOut(question.id, text, guessing, seed, hearing).isMet,
          );
          expect(met.filter(Boolean).length / rounds, `${question.id}: ${text.slice(0, 80)}`).toBeLessThanOrEqual(0.05);
        }
      });
  });
});
