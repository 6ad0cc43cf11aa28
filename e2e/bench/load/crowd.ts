// Plays a part of an evening of 1,000 learners in real time. They begin evenly over two hours, so after the first 25
// minutes about 210 study at any moment, each at another place in their evening, and every minute is like the next.
import { setTimeout as sleep } from 'node:timers/promises';
import { chance } from '#lib/seeded-random.ts';
import { storeLearner } from '../../support/site/stored-learner.ts';
import { type Client, clientOf } from '../blocks/client.ts';
import { showProgress } from '../measure/progress.ts';
import type { SiteServer } from '../measure/server.ts';
import { learnersAt } from '../review/learners.ts';
import { earlierReviews, eveningOf, eveningSeconds } from './evening.ts';
import type { EveningRequest, RequestKind } from './request.ts';

export const learnersPerEvening = 1000;
export const arrivalHours = 2;
export const playedSeconds = 60;
/** Played at full speed first: by the middle of an evening, Node has optimised the server's code. */
const warmUpEvenings = 5;
const secondsApart = (arrivalHours * 3600) / learnersPerEvening;

/** Here the `second` of a request counts from the start of the played part. */
type Learner = { readonly client: Client; readonly requests: readonly EveningRequest[] };
export type Timing = { readonly kind: RequestKind; readonly ms: number };

/** Stores the learners who send a request in the played part, and brings their evenings to where it finds them. */
export async function gatherCrowd({ address, database }: SiteServer): Promise<readonly Learner[]> {
  const tables = learnersAt(Date.now(), earlierReviews)['evening begun']!;
  const newClient = async (): Promise<Client> => clientOf(address, await storeLearner(database, tables));
  const { course } = JSON.parse(String(await clientOf(address).send('/api/deck'))) as { course: string };
  for (let number = 0; number < warmUpEvenings; number += 1) {
    const client = await newClient();
    for (const { send } of eveningOf(number, course)) await send(client);
  }
  const draw = chance(1);
  const crowd: Learner[] = [];
  const count = Math.ceil((eveningSeconds + playedSeconds) / secondsApart);
  for (let number = 0; number < count; number += 1) {
    if (number % 50 === 0) showProgress(`preparing learner ${number + 1} of ${count}`);
    // Without chance, the requests would take turns more neatly than those of people do.
    const start = (number + draw(1000) / 1000) * secondsApart - eveningSeconds;
    const all = eveningOf(number, course).map((one) => ({ ...one, second: start + one.second }));
    const requests = all.filter(({ second }) => second >= 0 && second < playedSeconds);
    if (requests.length === 0) continue;
    const client = await newClient();
    for (const { second, isNeeded, send } of all) if (isNeeded && second < 0) await send(client);
    crowd.push({ client, requests });
  }
  return crowd;
}

/** No learner waits for another, so a slow server does not lower the load. */
export async function playCrowd(crowd: readonly Learner[]): Promise<readonly Timing[]> {
  const timings: Timing[] = [];
  const total = crowd.flatMap(({ requests }) => requests).length;
  const start = performance.now();
  async function play({ client, requests }: Learner): Promise<void> {
    for (const { second, kind, send } of requests) {
      await sleep(Math.max(0, start + second * 1000 - performance.now()));
      const sent = performance.now();
      await send(client);
      timings.push({ kind, ms: performance.now() - sent });
      if (timings.length % 100 === 0) showProgress(`${timings.length} of ${total} requests answered`);
    }
  }
  await Promise.all(crowd.map(play));
  return timings;
}
