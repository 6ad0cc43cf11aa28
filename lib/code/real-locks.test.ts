import { expect, test } from 'vitest';
import { slowUnless } from '#lib/testing/sweep.fixture.ts';
import { answersFor, faultlessGoals } from './answers.fixture.ts';
import { realLocks } from './real-locks.fixture.ts';

const quick = ['nest-service', 'two-requests-in-one-process', 'release-fails-silently'];
const signs = { holds: '+', violated: '-', unknown: '?' };

for (const { name, source, verdicts } of realLocks) {
  test(`${name} gets its verdicts unchanged`, slowUnless(quick.includes(name)), () => {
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
