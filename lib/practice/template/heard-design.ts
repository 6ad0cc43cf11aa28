// The design of a judged template. Apart from design.ts, so that the template's page loads less.
import type { Check, Design } from '../attack/design.ts';
import { designOfTurn } from '../interview/designs.ts';
import type { Subject, Turn } from '../interview/interview.ts';
import { designOfBlanks, withCheckBeside } from './design.ts';
import type { Blanks } from './template.ts';

/** The choices decide the lock. The learner's own words can add a check, or undo one. */
export function designOfTemplate(
  subject: Subject,
  blanks: Blanks,
  answer: Turn,
  beside: Check = 'none',
): Design | null {
  if (blanks.lock === null) return designOfTurn(subject, answer);
  const chosen = withCheckBeside(designOfBlanks(blanks), beside);
  return { ...chosen, check: designOfTurn(subject, answer, chosen)?.check ?? chosen.check };
}
