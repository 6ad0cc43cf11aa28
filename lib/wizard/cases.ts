// Fits a candidate to the answers, so that the advice for a webhook does not talk about card charges.

import { type Given, meets } from './given.ts';
import type { Answers, Candidate, Case, Verdict } from './tree.ts';

export function applyCases(candidate: Candidate, choices: Answers): Candidate {
  return (candidate.cases ?? []).filter(({ when }) => meets(choices, when)).reduce(withCase, candidate);
}

function withCase(candidate: Candidate, { when: _, verdicts = {}, blanks, ...wording }: Case): Candidate {
  return {
    ...candidate,
    ...wording,
    verdicts: { ...candidate.verdicts, ...verdicts },
    blanks: { ...candidate.blanks, ...blanks },
  };
}

export function verdictOn(candidate: Candidate, { question, choice }: Given): Verdict | undefined {
  const verdicts = candidate.verdicts[question.id];
  return verdicts?.[choice.id] ?? verdicts?.otherwise;
}
