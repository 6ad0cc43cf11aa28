// `npm run bench -- --promise`: lives every kind of plan through the site's real actions and store, and lists the lives
// that did not get what their first day promised.
import { type Life, live } from '#lib/node/server/plan/learner/life.fixture.ts';
import { faultsOf, promiseLives } from '#lib/node/server/plan/learner/promise.fixture.ts';

type Broken = { readonly life: Life; readonly faults: readonly string[] };
type PromiseResult = { readonly lives: number; readonly broken: readonly Broken[] };

export async function benchOfPromise(learners: number): Promise<PromiseResult> {
  const lives = Array.from({ length: learners }, (_, round) => promiseLives(round)).flat();
  const broken: Broken[] = [];
  for (const life of lives) {
    const faults = faultsOf(life, await live(life));
    if (faults.length > 0) broken.push({ life, faults });
  }
  return { lives: lives.length, broken };
}

export const promiseTable = ({ lives, broken }: PromiseResult): string =>
  [
    `${lives - broken.length} of ${lives} simulated learners got what their plan promised, or after a gap were told what is cut`,
    ...broken.map(({ life, faults }) => `${JSON.stringify(life)}: ${faults.join(', ')}`),
  ].join('\n');
