// Runs the searches of an attack in the search worker. This file brings the engine, so import it on demand.

import { withSearchWorker } from '#components/demo/player/search-client.ts';
import { targetOf } from '#content/attacks.ts';
import { choicesFromQuery, experimentLink } from '#lib/demo/choices-url.ts';
import { attack } from '#lib/practice/attack/attack.ts';
import type { Design } from '#lib/practice/attack/design.ts';
import type { AttackResult, Broken } from '#lib/practice/attack/result.ts';
import type { AttackReport } from './attack-report.tsx';

export const runAttack = (questionId: string, design: Design, signal: AbortSignal): Promise<AttackReport> =>
  withSearchWorker(async (ask) => {
    const searches = attack(targetOf(questionId), design);
    let next = searches.next();
    while (!next.done) next = searches.next(await ask('search', next.value.scenario, next.value.property));
    return reportOf(next.value);
  }, signal);

function reportOf(result: AttackResult): AttackReport {
  const { kind: verdict, ran, guarantee, notes } = result;
  const shown = result.kind === 'broken' ? result : result.kind === 'holds' ? result.safeRun : null;
  const run = shown && { story: shown.story, happened: shown.happened, href: addressOf(shown.run) };
  if (result.kind === 'broken') {
    return { verdict, title: 'It breaks', ran, run, conclusion: result.question, notes };
  }
  const report = { verdict, ran, run, conclusion: `The guarantee: ${guarantee}`, notes };
  return result.kind === 'holds'
    ? { ...report, title: `Nothing broke: ${result.bounds}.`, withoutLock: result.withoutLock }
    : { ...report, title: result.why };
}

/** Null if the run has a length that an address does not allow. */
export function addressOf({ choices, property, script }: Broken['run']): string | null {
  const href = experimentLink(choices, property, script);
  const query = Object.fromEntries(new URLSearchParams(href.split('?')[1]));
  return choicesFromQuery(query).kind === 'choices' ? href : null;
}
