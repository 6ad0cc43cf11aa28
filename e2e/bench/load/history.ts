// The server's processor time for the pages of a learner who has ten times the usual history, and a plan.
import { randomUUID } from 'node:crypto';
import { allLessons } from '#lib/node/course/lessons.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { setSiteSettings } from '#lib/node/server/fresh-site.fixture.ts';
import { answerQuestion } from '#lib/node/server/plan/learner/answers.fixture.ts';
import { signedIn } from '#lib/node/server/plan/learner/life.fixture.ts';
import { closeDatabase, setDatabase } from '#lib/node/store/database.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';
import { dayMs } from '#lib/time.ts';
import { type StoredLearner, storeLearner } from '../../support/site/stored-learner.ts';
import { clientOf } from '../blocks/client.ts';
import { withServer } from '../measure/server.ts';
import { learnersAt } from '../review/learners.ts';

const history = { reviews: 20_000, quizAnswers: 2_000, attempts: 200 };
const paths = ['/api/me', '/', '/review', '/progress', '/wizard'];
const visits = 12;

/** By address. */
export type PageTimes = Readonly<Record<string, number>>;

/** They have read four chapters, and have not begun tonight's evening. */
async function storeHistory(file: string, now: number): Promise<StoredLearner> {
  const tables = learnersAt(now, history.reviews)['plan with a date']!;
  const quizzes = allLessons().flatMap((lesson) => lesson.quizzes.filter(({ kind }) => kind === 'single'));
  const { userId, token } = await storeLearner(file, {
    ...tables,
    LessonRead: ['seat-14a', 'redis', 'leases', 'fencing'].map((slug) => ({ slug, at: new Date(now) })),
    QuizAnswer: Array.from({ length: history.quizAnswers }, (_, at) => ({
      id: randomUUID(),
      quizId: quizzes[at % quizzes.length]!.id,
      given: '[0]',
      correct: Number(at % 4 > 0),
      sureness: 2,
      at: new Date(now - ((history.quizAnswers - at) * dayMs) / 10),
    })),
  });
  setDatabase(() => openSqlite(file));
  setSiteSettings();
  const timeOf = (at: number): number => now - ((history.attempts - at) * dayMs) / 2;
  const learner = await signedIn(userId, timeOf(0), { types: true, isFlawless: true });
  for (let at = 0; at < history.attempts; at += 1) {
    learner.now = timeOf(at);
    await answerQuestion(learner, allQuestions()[at % 12]!.id);
  }
  await closeDatabase();
  return { userId, token };
}

export const timesOfPages = (): Promise<PageTimes> =>
  withServer(async (server) => {
    const client = clientOf(server.address, await storeHistory(server.database, Date.now()));
    const times: Record<string, number> = {};
    // The second round replaces the first, in which Node optimises the code.
    for (const path of [...paths, ...paths]) {
      const before = await server.read();
      for (let visit = 0; visit < visits; visit += 1) await client.send(path);
      times[path] = ((await server.read()).cpuMs - before.cpuMs) / visits;
    }
    return times;
  });

export const pagesTable = (times: PageTimes): string =>
  [
    `Processor time with ${history.reviews} reviews, ${history.quizAnswers} quiz answers and ${history.attempts} attempts`,
    ...Object.entries(times).map(([path, ms]) => `  ${path}: ${Math.round(ms)} ms`),
  ].join('\n');
