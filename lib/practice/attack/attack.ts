// Attacks a design with one search after another, until one breaks it. The caller runs the searches, so a page can use
// a worker.
import { check, experiment, type PropertyId, type Scenario, type Verdict } from '#lib/lock/index.ts';
import { type Design, emptyDesign, isCacheRefresh, isLock, isToken, lacksLock } from './design.ts';
import { lockPurposeOf } from './lock-purpose.ts';
import { type AttackModel, modelOf } from './model.ts';
import type { AttackResult, Broken } from './result.ts';
import { replayOf, safeRunOf } from './safe-run.ts';
import { storyOfAttack } from './story.ts';
import { type Target, type ThreatId, threatsTo } from './target.ts';
import { threats } from './threats.ts';
import { type AttackFinding, happenedIn, questionAbout } from './wording.ts';

type Search = { readonly scenario: Scenario; readonly property: PropertyId };

type Outcome =
  | { readonly kind: 'broken'; readonly threat: ThreatId; readonly scenario: Scenario; readonly run: Broken['run'] }
  | { readonly kind: 'unknown'; readonly why: string }
  | { readonly kind: 'holds'; readonly bounds: string };

function* tryThreats(model: AttackModel): Generator<Search, Outcome, Verdict> {
  const bounds: string[] = [];
  let why: string | null = null;
  for (const threat of threatsTo(model.target)) {
    const trial = threats[threat](model);
    if (!trial) continue;
    const { choices, property = model.target.property, bound } = trial;
    const made = experiment(choices, property);
    if (made.kind === 'refused') {
      why = `The engine cannot model this design with ${bound}.`;
      continue;
    }
    const verdict = yield { scenario: made.scenario, property };
    if (verdict.kind === 'violated') {
      return { kind: 'broken', threat, scenario: made.scenario, run: { choices, property, script: verdict.script } };
    }
    if (verdict.kind === 'unknown') why = `The search with ${bound} reached its limit before it found anything.`;
    bounds.push(bound);
  }
  return why ? { kind: 'unknown', why } : { kind: 'holds', bounds: bounds.join(', ') };
}

/** Attacks a design that holds once more, without its lock. */
function* tryWithoutLock(model: AttackModel): Generator<Search, string | null, Verdict> {
  const { target, design, check } = model;
  // A token has nothing to count without its lock.
  if (!isLock(design.lock) || isToken(check)) return null;
  const { kind } = yield* tryThreats(modelOf(target, { ...emptyDesign, check }));
  return kind === 'unknown' ? null : lockPurposeOf(model, kind === 'holds');
}

export function* attack(target: Target, design: Design): Generator<Search, AttackResult, Verdict> {
  const model = modelOf(target, design);
  const about = { ran: model.ran, guarantee: target.guarantee, notes: model.notes };
  if (lacksLock(design)) return { ...about, kind: 'unknown', why: 'Not tested: this check needs a lock.' };
  if (isCacheRefresh(design.lock)) return { ...about, kind: 'unknown', why: 'Not tested: the engine has no cache.' };
  const outcome = yield* tryThreats(model);
  if (outcome.kind === 'broken') return { ...about, ...explain(model, outcome.threat, outcome.scenario, outcome.run) };
  if (outcome.kind === 'unknown') return { ...about, ...outcome };
  const notes = [...model.notes, `Each fault is tried alone. Not tested: ${target.leavesOut}.`];
  return { ...about, ...outcome, notes, safeRun: safeRunOf(model), withoutLock: yield* tryWithoutLock(model) };
}

/** Runs the searches here and now. */
export function attackNow(
  target: Target,
  design: Design,
  search = ({ scenario, property }: Search) => check(scenario, property),
): AttackResult {
  const searches = attack(target, design);
  let next = searches.next();
  while (!next.done) next = searches.next(search(next.value));
  return next.value;
}

function explain(model: AttackModel, threat: ThreatId, scenario: Scenario, run: Broken['run']): Broken {
  const { trace, story } = replayOf(scenario, run.script);
  const finding: AttackFinding = { ...run, target: model.target, design: model.design, threat, story };
  return {
    kind: 'broken',
    threat,
    question: questionAbout(finding),
    happened: happenedIn(finding),
    story: storyOfAttack(finding, trace, Object.keys(scenario.clients)),
    run,
  };
}
