// Every address of a lesson that was ever published leads to its text.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { retiredPredictions } from '#content/retired-predictions.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { pose } from '#lib/quiz/prediction.ts';
import config from '../../../next.config.mjs';
import { creditedKeys } from './former-reading.ts';
import { allLessons, lessonAsking, lessonBySlug } from './lessons.ts';
import {
  addressOf,
  allMoves,
  forwardsOn,
  isKnownLesson,
  placeNow,
  redirectOf,
  removedLessons,
  slugNow,
} from './moved.ts';
import { questionsOf } from './quiz/round.ts';
import { allRetired } from './retired.ts';

const published = readFileSync('content/published-ids.txt', 'utf8').split('\n');
const publishedAs = (kind: string): string[] =>
  published.flatMap((line) => (line.startsWith(`${kind} `) ? line.slice(kind.length + 1) : []));

/** The anchors of the text that a page shows itself. */
function ownAnchors(slug: string): readonly string[] {
  const lesson = lessonBySlug(slug);
  if (!lesson) return [];
  const { headings, cards, quizzes } = lesson;
  return ['intro', ...headings.map(({ anchor }) => anchor), ...[...cards, ...quizzes].map(({ id }) => id)];
}

/** Where a browser ends up with `lesson#anchor`, after the redirect and the page's forward. */
function endOf(address: string): string {
  const [first = '', anchor = 'intro'] = address.split('#');
  const slug = slugNow(first);
  const place = forwardsOn(slug).find(({ from }) => from.anchor === anchor)?.to ?? { slug, anchor };
  return ownAnchors(place.slug).includes(place.anchor) ? addressOf(place) : 'nowhere';
}

test.each([
  ['options', '/lessons/trade-offs'],
  ['options#side-by-side', '/lessons/trade-offs#five-locks-one-fault'],
  ['options#zookeeper', '/lessons/leader-election#the-zookeeper-lock'],
  ['options#options-release', '/lessons/redis#options-release'],
  ['recall-table#recall-fencing-token', '/lessons/fencing#recall-fencing-token'],
  ['pauses#pauses-next-write', '/lessons/fencing#a-paused-holder-wakes-up'],
  ['fencing#the-story-33-34-35', '/lessons/fencing#a-paused-holder-wakes-up'],
  ['sql#sql-quiz-slow-call', '/lessons/sql#where-a-row-lock-does-nothing'],
  ['redis#redis-quiz-two-locks', '/lessons/sql#two-rows-two-orders'],
  ['fencing#no-such-heading', 'nowhere'],
])('%s ends at %s', (address, end) => {
  expect(endOf(address)).toBe(end);
});

test('every published lesson and heading leads somewhere', { tags: 'slow' }, () => {
  const addresses = [...publishedAs('lesson'), ...publishedAs('heading')];
  expect(addresses.length).toBeGreaterThan(500);
  expect(addresses.filter((address) => endOf(address) === 'nowhere')).toEqual([]);
});

test('every retired card and question leads to a section or the top of a lesson', { tags: 'slow' }, () => {
  const astray = allRetired().filter(({ id, slug }) => endOf(`${slug}#${id}`) !== addressOf(placeNow(slug, id)));
  expect(astray.map(({ id }) => id)).toEqual([]);
});

test('a card or question that is not published yet starts with the slug of its lesson', () => {
  const known = new Set([...publishedAs('card'), ...publishedAs('question')]);
  const misnamed = allLessons().flatMap(({ slug, cards, quizzes, roundQuizzes }) =>
    [...cards, ...quizzes, ...roundQuizzes]
      .filter(({ id }) => !known.has(id) && !id.startsWith(`${slug}-`))
      .map(({ id }) => id),
  );
  expect(misnamed).toEqual([]);
});

describe('the table', () => {
  test('leads only to text that exists', () => {
    expect(allMoves().filter(({ to }) => !ownAnchors(to.slug).includes(to.anchor))).toEqual([]);
  });

  test('is followed by the browser, even where several lessons lead to one page', { tags: 'slow' }, () => {
    const astray = allMoves().filter(
      ({ from, to }) => from.anchor !== 'intro' && endOf(`${from.slug}#${from.anchor}`) !== addressOf(to),
    );
    expect(astray).toEqual([]);
  });

  test('never forwards an anchor that the page has itself', () => {
    const clashes = allLessons().flatMap(({ slug }) =>
      forwardsOn(slug).filter(({ from }) => ownAnchors(slug).includes(from.anchor)),
    );
    expect(clashes).toEqual([]);
  });

  test('leaves alone what it does not list', () => {
    expect(placeNow('redis', 'acquire')).toEqual({ slug: 'redis', anchor: 'acquire' });
    expect(['redis', 'options', 'nowhere', 'constructor', 'options#etcd'].map(isKnownLesson)).toEqual([
      true,
      true,
      false,
      false,
      false,
    ]);
  });
});

test('a question’s anchor that leads to another lesson does not count that section as read', () => {
  const { slug, anchor } = placeNow('redis', 'redis-quiz-two-locks');
  expect(slug).toBe('sql');
  expect([...creditedKeys()]).not.toContain(`${slug}#${anchor}`);
});

test('each removed lesson redirects, without an anchor that would replace the reader’s', async () => {
  const redirects = (await config.redirects?.())?.filter(({ source }) => source.startsWith('/lessons/'));
  expect(redirects).toEqual(
    removedLessons().map((slug) => ({
      source: `/lessons/${slug}`,
      destination: redirectOf(slug),
      permanent: true,
    })),
  );
});

test('a quiz on a removed lesson asks the questions of its chapter', () => {
  expect(questionsOf(['bathroom-key'])).toEqual(questionsOf(['redis']));
  expect(questionsOf(['bathroom-key'])).not.toEqual([]);
});

test('a retired prediction can still be judged, and belongs to a lesson', () => {
  for (const [demo, questions] of Object.entries(retiredPredictions)) {
    for (const question of questions) {
      expect(pose(scenarioById(demo)!, question).right).toBeTruthy();
      expect(lessonAsking(demo, question), demo).toBeDefined();
    }
  }
  expect(lessonAsking('no-expiry', 'tickets')).toBeUndefined();
});
