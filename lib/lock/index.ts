// The public interface of the lock engine. Other folders import only this file.
// The engine computes which moves are possible and what each one leads to; the caller, or a scheduler, picks one. It has no
// dependencies, reads no clock and draws no random numbers, so the same files run in Node, in a page and in a web worker.
export { assemble, boundsOf, start } from './assemble.ts';
export { backends, lockIds } from './backends/registry.ts';
export { smallerQuestions } from './basis/limits.ts';
export { nearbyBreak } from './basis/nearby.ts';
export { omissions } from './basis/omissions.ts';
export { type Note, questionOf } from './basis/question.ts';
export { faultsWithoutRoom } from './basis/room.ts';
export { check, countStates } from './check.ts';
export { FENCES, LIMITS, RELEASES, readChoices, settingTexts, writeChoices } from './choices-text.ts';
export {
  type Access,
  type Belief,
  type Chronicle,
  type Crash,
  chronicle,
  type Ending,
  type Lease,
  type Message,
  type Pause,
} from './chronicle.ts';
export { type Choices, type Experiment, experiment, optionsFor, USUAL } from './experiment.ts';
export { asReleased } from './experiment-defaults.ts';
export type { FaultChoice } from './experiment-faults.ts';
export { type Outline, renewsEvery, standardOutline } from './experiment-program.ts';
export { explore } from './explore.ts';
export { faultKinds } from './faults/index.ts';
export { fingerprint, traceHash } from './fingerprint.ts';
export { addBackend, backendOf, hasBackend } from './loaded.ts';
export {
  type Answer,
  ASKED,
  answer,
  type Cell,
  cells,
  choicesOf,
  matrixRows,
  TROUBLES,
  type Trouble,
} from './matrix.ts';
export { type Row, rowsOf, sentence, tokenNote } from './narration.ts';
export { optionTexts } from './options-text.ts';
export { problems } from './problems.ts';
export { programActor } from './program.ts';
export { answerOf, programState } from './program-state.ts';
export { properties, propertyById } from './properties/index.ts';
export { resourceActor } from './resource.ts';
export { labelsOf, replay, run, scriptOf, traceOf } from './run.ts';
export { natural, scripted, seeded } from './schedulers.ts';
export type * as etcd from './servers/etcd.ts';
export * as postgres from './servers/postgres-statements.ts';
export type * as redis from './servers/redis-commands.ts';
export type * as zookeeper from './servers/zookeeper.ts';
export { apply, ended, moves } from './step.ts';
export { compile } from './system.ts';
export { FOREVER } from './time.ts';
export {
  faultCount,
  hasLease,
  KNOBS,
  nearestPossible,
  takesLock,
  withChoices,
  withFaultCount,
  withSettings,
} from './tuning.ts';
export type * from './types.ts';
export { count, faultWords, listed, nameInWords, outcomeWords, verdictWords } from './words.ts';
