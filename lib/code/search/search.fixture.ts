// Opens programs for a test, and asks small searches about them.
import { onTestFinished } from 'vitest';
import { nodeInterpreter } from '../interpreter.fixture.ts';
import { openSandbox } from '../sandbox/interpreter.ts';
import { examine } from './examine.ts';
import { programWithOwnTtl } from './program.ts';
import { questionOf } from './setup.ts';
import { usualStages } from './stages.ts';

const interpreter = await nodeInterpreter();

export function programOf(source, ttl = 30) {
  const sandbox = openSandbox(interpreter, source);
  onTestFinished(sandbox.close);
  return programWithOwnTtl(sandbox, ttl);
}

export function answerOf(program, question, threeClients = 0, twoClients = 30_000) {
  const stages = usualStages(twoClients, threeClients);
  return [...examine(program, [question], { stages, maxStates: 1e6, timing: 'every-ms' })].at(-1).answers[0];
}

/** A claim is a guarantee, a sign and a trouble: + holds, - is a bug, ~ is broken as by every lease. */
export function verdictsOf(program, claims) {
  const verdictOf = (claim) => {
    const [, guarantee, trouble] = /^(.+)[-+~](\w+)$/.exec(claim);
    const { kind, isUnavoidable } = answerOf(program, questionOf(trouble, [guarantee]));
    return `${guarantee}${isUnavoidable ? '~' : { holds: '+', violated: '-', unknown: '?' }[kind]}${trouble}`;
  };
  return claims.split(' ').map(verdictOf).join(' ');
}
