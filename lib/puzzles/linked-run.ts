// The run that the address of a break puzzle names.
import { type FromUrl, fromQuery, queryIn } from '#lib/demo/demo-url.ts';
import { atEndOf, upTo } from '#lib/demo/trace-of.ts';
import type { System } from '#lib/lock/index.ts';

/** It ends at the link's moment, where the learner chooses next, or at the break, since later steps would hide that. */
export function linkedRunOf(system: System, search: string): FromUrl {
  const asked = fromQuery(system, queryIn(search));
  if (asked.kind !== 'place') return asked;
  const breaks = asked.trace.violations.map(({ step }) => step + 1);
  return { kind: 'place', ...atEndOf(upTo(asked.trace, Math.min(asked.cursor, ...breaks))) };
}
