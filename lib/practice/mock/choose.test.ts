import * as fc from 'fast-check';
import { test } from 'vitest';
import { chooseCase, maxCommonRank } from './choose.ts';

const candidate = fc.record({
  questionId: fc.constantFrom('a', 'b', 'c'),
  rank: fc.constantFrom(10, maxCommonRank, maxCommonRank + 1),
  untaught: fc.constantFrom(0, 0.2, 0.5, 0.8, 1),
  isWeak: fc.boolean(),
  answeredAt: fc.nat(2),
});

test('a first mock chooses among the common cases, if there are any', async () => {
  await fc.assert(
    fc.property(fc.array(candidate, { minLength: 1 }), fc.string(), (some, seed) => {
      const common = some.filter(({ rank }) => rank <= maxCommonRank);
      return chooseCase(some, undefined, seed) === chooseCase(common.length > 0 ? common : some, 'other', seed);
    }),
  );
});

test('the next case is new and almost all taught; then the best taught, new, not the last, weak and oldest', async () => {
  await fc.assert(
    fc.property(fc.array(candidate, { minLength: 1 }), fc.string(), (some, seed) => {
      const rank = ({ untaught, questionId, isWeak, answeredAt }: (typeof some)[number]) =>
        32 * Number(answeredAt > 0 || untaught > 0.2) +
        8 * Math.ceil(2 * untaught) +
        4 * Number(answeredAt > 0) +
        2 * Number(questionId === 'a') +
        Number(!isWeak) +
        answeredAt / 4;
      return rank(chooseCase(some, 'a', seed)) === Math.min(...some.map(rank));
    }),
  );
});
