// The kinds of requests whose longest block is measured.
import { randomUUID } from 'node:crypto';
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import { scenarios } from '#content/scenarios/index.ts';
import { wizard } from '#content/wizard.ts';
import { ownPrefix } from '#lib/cards/card.ts';
import { choicesFromQuery } from '#lib/demo/choices-url.ts';
import { sumOf } from '#lib/demo/demo-url.ts';
import { maxSteps } from '#lib/demo/trace-of.ts';
import { compile, experiment, lockIds, natural, run, type Scenario } from '#lib/lock/index.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { strongAnswer } from '#lib/node/course/practice/strong-answer.fixture.ts';
import { allQuestions as quizQuestions } from '#lib/node/course/quiz/bank.ts';
import { maxAnswer } from '#lib/practice/rubric.ts';
import { allPicks } from '#lib/puzzles/repair.ts';
import { maxBatch } from '#lib/sync/operation.ts';
import type { StoredDeck } from '#lib/sync/stored-deck.ts';
import { wizardHref } from '#lib/wizard/address.ts';
import type { Client } from './client.ts';
import { longTexts } from './long-texts.ts';

export type Setting = {
  readonly learner: Client;
  newVisitor(): Client;
  /** Another guest with the same deck as `learner`. */
  newGuest(options?: { readonly hasFit: boolean }): Promise<{ readonly id: string; readonly client: Client }>;
};

type Send = () => Promise<unknown>;
/** By name. Each prepares what it needs, and returns the part to measure. */
export type Requests = Readonly<Record<string, (setting: Setting) => Send | Promise<Send>>>;

const each =
  <Item>(items: readonly Item[], send: (client: Client, item: Item) => Promise<unknown>): Requests[string] =>
  ({ learner }) =>
  async () => {
    for (const item of items) await send(learner, item);
  };
const pages = (...paths: readonly string[]): Requests[string] => each(paths, (client, path) => client.send(path));
const byPath = (...paths: readonly string[]): Requests => Object.fromEntries(paths.map((path) => [path, pages(path)]));

export const grade = { kind: 'grade', grade: 3, cardId: allCards()[0]!.id, seenVersion: 0, waited: true };
const newAccount = (): Record<string, string> => ({ email: `${randomUUID()}@example.org`, password: randomUUID() });

/** Gives the `owner` an account, into which the guest `client` then moves. */
export async function signingIn(client: Client, owner: Client): Promise<Send> {
  const account = newAccount();
  await owner.postForm('createAccount', account);
  await owner.save(grade);
  const { csrfToken } = JSON.parse(String(await client.send('/api/auth/csrf')));
  return async () => {
    const form = new URLSearchParams({ ...account, csrfToken, json: 'true' });
    if ((await client.send('/api/auth/callback/credentials', form)).includes('error')) throw new Error('not signed in');
  };
}

const allAnswered = (choice: number): string =>
  wizardHref(wizard, Object.fromEntries(wizard.questions.map(({ id, choices }) => [id, choices.at(choice)?.id ?? ''])));

/** The query for as many natural moves as an address may have. Heartbeats go on forever. */
function longRunOf(scenario: Scenario): string {
  const system = compile(scenario);
  const trace = run(system, natural(), maxSteps);
  return `moves=${trace.steps.length}n&sum=${sumOf(trace)}`;
}

function busyExperiment(lock: string): readonly string[] {
  const query = { lock, clients: '4', hold: '900', patience: 'forever' };
  const read = choicesFromQuery(query);
  const made = read.kind === 'choices' ? experiment(read.choices, read.property) : null;
  return made?.kind === 'scenario'
    ? [`/demos/playground?${new URLSearchParams(query)}&${longRunOf(made.scenario)}`]
    : [];
}

/** For a server that has just started. Most run the engine or the grader. */
export const firstRequests: Requests = {
  'the first save': each([grade], (client, operation) => client.save(operation)),
  'the first page': pages('/'),
  'every lesson': pages(...allLessons().map(({ slug }) => `/lessons/${slug}`)),
  'other pages': pages('/plan', '/plan/evenings', '/progress', '/review', '/account', '/sign-in', '/practice/mock'),
  'pages of cards': pages('/review/deck', '/review/stats', '/review/export', '/review/cards/new', '/api/deck'),
  'every practice question': pages(...allQuestions().flatMap(({ id }) => [`/practice/${id}`, `/practice/${id}/build`])),
  'the longest answers': each(allQuestions(), async (client, question) => {
    const text = ''.padEnd(maxAnswer, `${strongAnswer(question).join(' ')} `);
    const id = randomUUID();
    await client.act('saveAnswer', { id, questionId: question.id, text, seconds: 60 }, '"saved"');
    await client.send(`/practice/${question.id}/${id}`);
  }),
  ...Object.fromEntries(
    Object.entries(longTexts).map(([name, send]) => [
      name,
      ({ learner }: Setting) =>
        () =>
          send(learner),
    ]),
  ),
  'the wizard': pages('/wizard', allAnswered(0), allAnswered(1), allAnswered(-1)),
  'the list of demos': pages('/demos', '/demos/live/five-locks', '/demos/playground', '/demos/matrix'),
  'every demo': pages(...scenarios.map(({ id }) => `/demos/${id}`)),
  'demos with long runs': (setting) => pages(...scenarios.map((one) => `/demos/${one.id}?${longRunOf(one)}`))(setting),
  'experiments with long runs': (setting) => pages(...lockIds.flatMap(busyExperiment))(setting),
  'quiz rounds': pages('/quiz', ...[1, 2, 3].map((seed) => `/quiz?seed=${seed}&n=20&of=all`)),
  'every history to judge': pages(
    ...quizQuestions().flatMap(({ id, quiz }) => (quiz.kind === 'trace' ? `/quiz/history?q=${id}&seed=1` : [])),
  ),
  'every prediction': each(
    allLessons().flatMap(({ predictions }) => predictions),
    (client, asked) =>
      client.save({ kind: 'prediction', input: { ...asked, id: randomUUID(), given: 'x', sureness: 1 } }, 'answered'),
  ),
  'a claim on every puzzle': each(breakPuzzles, (client, { id }) =>
    client.save({ kind: 'claim', input: { level: id } }, 'answered'),
  ),
  'repairs of every puzzle': each(
    repairPuzzles.flatMap((puzzle) =>
      allPicks(puzzle)
        .filter((_, at) => at % 7 === 0)
        .map((picks) => ({ level: puzzle.id, picks })),
    ),
    (client, input) => client.save({ kind: 'repair', input }, 'answered'),
  ),
  'signing up': ({ newVisitor }) => {
    const visitor = newVisitor();
    return () => visitor.postForm('createAccount', newAccount());
  },
};

/** For a learner with a large deck. */
export const deckRequests: Requests = {
  'a grade': each([grade], (client, operation) => client.save(operation)),
  ...byPath(
    '/',
    '/plan',
    '/plan/evenings',
    '/progress',
    '/account',
    '/api/me',
    '/api/chapters',
    '/api/study',
    '/api/deck',
  ),
  ...byPath('/review', '/review?of=own', '/review/deck', '/review/deck?q=lease', '/review/stats', '/review/export'),
  async '20 grades and deck pages'({ learner }) {
    const [cardId] = new RegExp(`${ownPrefix}[\\w-]+`).exec(String(await learner.send('/review/deck')))!;
    return async () => {
      for (let count = 0; count < 20; count += 1) {
        await learner.save({ ...grade, cardId });
        await learner.send('/review/deck');
      }
    };
  },
  async 'a full batch of grades'({ learner }) {
    const { deck } = JSON.parse(String(await learner.send('/api/deck'))) as StoredDeck;
    const grades = deck.slice(0, maxBatch.operations).map(({ card }) => ({ ...grade, cardId: card.id }));
    return () => learner.save(grades);
  },
  ...byPath('/api/export/data.json', '/api/export/deck.apkg'),
  async import({ learner, newVisitor }) {
    const file = new Uint8Array(await learner.send('/api/export/deck.apkg'));
    return () => newVisitor().send('/api/import?write=true', file);
  },
  async fit({ newGuest }) {
    const { client } = await newGuest();
    return () => client.act('changeParameters', { to: 'personal' }, '"applied"');
  },
  async 'signing in with a fit'({ newGuest, newVisitor }) {
    const { client } = await newGuest({ hasFit: true });
    return signingIn(client, newVisitor());
  },
  async deletion({ newGuest }) {
    const { id, client } = await newGuest();
    return () => client.postForm('deleteAccount', { viewerId: id, current: 'delete' });
  },
};
