// Which facts of a case count for the learner: those that they asked for, and those that their design states.
import { amountIn, type Claim, thresholds } from '../claim.ts';
import { type MockFact, type MockTopic, topics } from '../interview/mock.ts';
import { clarifies, type Exchange, isOnlyTopic, questionOf } from './asking.ts';
import type { MockCase } from './case.ts';

/** The first inquiry about a topic decides, so typing a hint again does not make it the learner's own question. */
function askingOf(topic: MockTopic, exchanges: readonly Exchange[]): Pick<MockFact, 'found' | 'claimed'> {
  const at = exchanges.findIndex(
    ({ facts, heardAs, guesses }) =>
      facts.some((fact) => fact.topic === topic) || (heardAs === 'crowded' && guesses?.includes(topic)),
  );
  const first = exchanges[at];
  const before = exchanges[at - 1];
  if (!first) return { found: 'no' };
  if (!isOnlyTopic(first)) return { found: 'asked' };
  if (!clarifies(first, before)) return { found: 'hinted' };
  return { found: 'hinted', claimed: { source: 'question', text: questionOf(before).text } };
}

function states({ statedBy, workSeconds }: MockCase, topic: MockTopic, claim: Claim): boolean {
  if (topic === 'duration' && workSeconds) {
    const seconds = amountIn([claim], 'work') ?? 0;
    return claim.stance !== 'rejected' && seconds >= workSeconds.min && seconds <= workSeconds.max;
  }
  return claim.idea === statedBy?.[topic] && claim.stance === 'used' && claim.confidence >= thresholds.sure;
}

/** `claims` are those of the first design. */
export function factsAfter(
  hidden: MockCase,
  exchanges: readonly Exchange[],
  claims: readonly Claim[],
): readonly MockFact[] {
  return topics.map((topic) => ({
    topic,
    text: hidden.facts[topic],
    isDeciding: hidden.deciding.includes(topic),
    ...askingOf(topic, exchanges),
    ...(claims.some((claim) => states(hidden, topic, claim)) && { isStated: true }),
  }));
}

/** The site itself heard the question or the statement, so there is nothing to claim. */
export const isHeard = ({ found, isStated = false }: MockFact): boolean => found === 'asked' || isStated;

export const isCredited = (fact: MockFact): boolean => isHeard(fact) || fact.claimed !== undefined;
