import fc from 'fast-check';
import { test } from 'vitest';
import { chooseCase } from './choose.ts';

test('the next case is the best taught, then is not the last one, then is weak, then is the least familiar', () => {
  const candidate = fc.record({
    questionId: fc.constantFrom('a', 'b', 'c'),
    untaught: fc.constantFrom(0, 0.2, 0.5, 0.8, 1),
    isWeak: fc.boolean(),
    answeredAt: fc.nat(2),
  });
  fc.assert(
    fc.property(fc.array(candidate, { minLength: 1 }), fc.string(), (some, seed) => {
      const rank = ({ untaught, questionId, isWeak, answeredAt }: (typeof some)[number]) =>
        4 * Math.ceil(2 * untaught) + 2 * Number(questionId === 'a') + Number(!isWeak) + answeredAt / 4;
      return rank(chooseCase(some, 'a', seed)) === Math.min(...some.map(rank));
    }),
  );
});
