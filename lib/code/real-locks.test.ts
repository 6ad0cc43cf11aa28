// @module-tag slow
import { expect, test } from 'vitest';
import { answersFor, faultlessGoals } from './answers.fixture.ts';
import { realLocks } from './real-locks.fixture.ts';

const signs = { holds: '+', violated: '-', unknown: '?' };

for (const { name, source, verdicts } of realLocks) {
  test(`${name} gets its verdicts unchanged`, () => {
    // Unless a file is said to break without a fault, all must hold then.
    const implied = verdicts.includes('-none') ? [] : faultlessGoals.map(({ guarantee }) => `${guarantee}+none`);
    const claims = [...new Set([...verdicts.split(' '), ...implied])];
    const goals = claims.map((claim) => {
      const [, guarantee, trouble] = /^(.+)[+-](\w+)$/.exec(claim);
      return { guarantee, trouble };
    });
    const found = answersFor(source, goals).answers.map(
      ({ guarantee, kind, question }) => `${guarantee}${signs[kind]}${question.trouble}`,
    );
    expect(found.sort()).toEqual(claims.sort());
  });
}
