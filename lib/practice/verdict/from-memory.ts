// The verdict on a template's answer that the learner has said from memory. The template has asked for the ways, so it
// has no follow-ups.

import { beginInterview } from '../interview/begin.ts';
import { findingsOf } from '../interview/findings.ts';
import type { Turn } from '../interview/interview.ts';
import type { Level, Rubric } from '../rubric.ts';
import type { WholeAnswer } from '../template/whole-answer.ts';
import { answerGapsOf, headingOfGap, isSerious } from './gaps.ts';
import { type ShownVerdict, verdictRowsOf } from './rows.ts';

export function fromMemoryVerdictOf(rubric: Rubric, answer: WholeAnswer, level: Level, recalled: Turn): ShownVerdict {
  const known = Object.fromEntries(
    rubric.points.map(({ id }) => [id, id in answer.ways ? 'right' : 'no-lock'] as const),
  );
  const interview = { ...beginInterview(rubric, recalled, level), known };
  const findings = findingsOf(rubric, interview).filter(({ state }) => state !== 'no-lock');
  const [worst] = answerGapsOf(rubric, interview, findings);
  return {
    heading: worst && isSerious(worst) ? headingOfGap(worst) : 'Check your words',
    basis: 'The site hears which points you address, but not whether you got them right.',
    rows: verdictRowsOf(rubric, interview, [answer], findings).map((row) => ({ ...row, result: '' })),
  };
}
