// “Build the full answer” opens the wizard's advice as a whole answer. The test is in this folder because wizard and
// practice do not import each other.
import { describe, expect, it } from 'vitest';
import { designsOf } from '#content/wizard/designs.fixture.ts';
import { ends as allEnds } from '#content/wizard/ends.fixture.ts';
import { wizard } from '#content/wizard.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { blanksIn, textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { practiceHref } from '#lib/wizard/address.ts';
import { choicesOn } from '#lib/wizard/given.ts';

const linked = allEnds().flatMap(({ outcome }) => (outcome.practice ? outcome : []));
const nameOf = ({ practice }) => `${practice.question} ${practice.answer}`;
const links = new Map(linked.map(nameOf).map((name) => [name, linked.filter((end) => nameOf(end) === name)]));

/** By question and answer: what both the wizard's sentence and the answer must say. */
const sharedWords = {
  'booking none': [/conditional update/],
  'hotel-stay none': [/one transaction/, /none/],
  'hotel-stay exclusion': [/exclusion constraint/, /overlapping/],
  'hotel-stay serializable': [/serializable transaction/, /retry/],
  'flash-sale sql': [/row per (unit|console)/, /reserv/],
  'transfer sql': [/FOR UPDATE/, /id order|lower id first/],
  'transfer none': [/conditional update/, /unique/],
  'file none': [/If-Match|optimistic/],
  'payments none': [/idempotency key/, /\bsend/],
  'order-saga none': [/saga/, /its progress/, /idempotency key/],
  'cron none': [/unique key/, /scheduled time/],
  'rate-limit none': [/increment/, /expiry/, /script/],
  'cache-stampede single-flight': [/each process/, /stale/],
  'redis-lock redis': [/SET.*NX.*PX/, /compare|still mine/, /accept/],
  'long-job lease-row': [/lease/, /attempt number/],
  'kubernetes-leader kubernetes-lease': [/Kubernetes Lease/, /idempotent/, /resourceVersion/],
  'leader etcd': [/etcd/, /revision/, /fencing token/],
  'leader zookeeper': [/ephemeral sequential/, /zxid/, /fencing token/],
  'which-lock etcd': [/etcd/, /revision/, /fencing token/],
  'which-lock zookeeper': [/ephemeral sequential/, /zxid/, /fencing token/],
  'leader lease-row': [/lease.*(row|store)/, /epoch|fencing token/],
};

it('leads to each of these answers, and to no other', () => {
  expect([...links.keys()].sort()).toEqual(Object.keys(sharedWords).sort());
});

describe.each([...links])('the link to %s', (name, ends) => {
  const { pathname, searchParams } = new URL(practiceHref(ends[0].practice), 'http://localhost');
  const answer = questionById(pathname.split('/')[2]).answers.find(({ id }) => id === searchParams.get('lock'));

  it('opens an answer that says what the wizard says', () => {
    for (const text of new Set([textOfAnswer(answer), ...ends.map(({ candidate }) => candidate.say)]))
      for (const words of sharedWords[name]) expect.soft(text).toMatch(words);
  });

  it('calls no advised TTL or heartbeat wrong', () => {
    const wrong = blanksIn(answer).flatMap((blank) => blank.wrong.map(({ id }) => `${blank.name} ${id}`));
    for (const { leaseSeconds, renewSeconds } of ends.flatMap(({ candidate }) => designsOf(candidate.id))) {
      expect(wrong).not.toContain(`ttl ${leaseSeconds}`);
      expect(wrong).not.toContain(`heartbeat ${renewSeconds}`);
    }
  });
});

it('advice for several regions opens no question, since each has only one', () => {
  for (const { candidate, path } of linked) {
    expect(choicesOn(path).regions ?? 'one').toBe('one');
    expect(candidate.say).not.toMatch(/region/);
  }
});

it('every rule applies to some outcome', () => {
  const used = new Set(linked.map(({ practice }) => practice));
  expect(wizard.practices.filter((rule) => rule.question && !used.has(rule))).toEqual([]);
});

describe('at every linked outcome of the wizard', { tags: 'slow' }, () => {
  it.each(['say', 'detail'] as const)('the grader finds no mistake in the text “%s”', (field) => {
    const said = new Map(linked.map((end) => [`${end.practice.question} ${end.candidate[field]}`, end]));
    const accused = [...said.values()].flatMap(({ candidate, practice }) =>
      hearAnswer(practice.question, candidate[field]).mistakes.flatMap(({ id, sure }) =>
        sure ? [`${practice.question}, ${id}: ${candidate[field]}`] : [],
      ),
    );
    expect(accused).toEqual([]);
  });
});

describe('the links of an outcome', () => {
  it.each(
    wizard.candidates.flatMap((one) =>
      [one, ...(one.cases ?? [])].flatMap(({ lesson }) => (lesson ? [[one.id, lesson]] : [])),
    ),
  )('%s has its lesson, %s', (_, slug) => {
    expect(lessonBySlug(slug)?.slug).toBe(slug);
  });
});
