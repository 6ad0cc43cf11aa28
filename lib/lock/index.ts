// The public interface of the lock engine. Other folders import only this file.
// The engine computes which moves are possible and what each one leads to; the caller, or a scheduler, picks one. It
// has no dependencies, reads no clock and draws no random numbers, so the same files run in Node, in a page and in a
// web worker.

export { backends, lockIds } from './backends/registry.ts';
export { smallerQuestions } from './basis/limits.ts';
export { nearbyBreak } from './basis/nearby.ts';
export { omissions } from './basis/omissions.ts';
export { type BasisNote, questionOf } from './basis/question.ts';
export { untriggeredFaults } from './basis/room.ts';
export { programActor } from './client/program.ts';
export { answerOf, programState } from './client/program-state.ts';
export { codeMemory } from './code/client.ts';
export {
  type Code,
  type CodeAction,
  type CodeClock,
  CodeError,
  type CodeHistory,
  type CodeRequest,
  type CodeTimer,
  type CodeTurn,
  codeError,
  type Histories,
  historiesOf,
  lineOf,
  type Played,
  TIMED_OUT,
} from './code/history.ts';
export { byClient } from './code/one-process.ts';
export { MAX_RELEASE_TICKS } from './code/released.ts';
export { ALL_PROPERTIES, type CodeSettings, codeSystem } from './code/system.ts';
export { check, countStates, toTheEnd } from './experiment/check.ts';
export { FENCES, LIMITS, RELEASES, readChoices, settingTexts, writeChoices } from './experiment/choices-text.ts';
export { type Choices, type Experiment, experiment, optionsFor, USUAL } from './experiment/experiment.ts';
export { asReleased } from './experiment/experiment-defaults.ts';
export { type FaultChoice, idleDetail } from './experiment/experiment-faults.ts';
export { code, type ProgramOutline, standardOutline } from './experiment/experiment-program.ts';
export { renewsEvery } from './experiment/heartbeats.ts';
export {
  ASKED,
  answer,
  type Cell,
  type CellResult,
  cells,
  choicesOf,
  MATRIX_FAULTS,
  type MatrixFault,
  matrixRows,
} from './experiment/matrix.ts';
export { optionTexts } from './experiment/options-text.ts';
export { problems } from './experiment/problems.ts';
export { compile } from './experiment/system.ts';
export {
  faultCount,
  hasLease,
  KNOBS,
  nearestPossible,
  takesLock,
  withChoices,
  withFaultCount,
  withSettings,
} from './experiment/tuning.ts';
export { faultKinds } from './faults/index.ts';
export { resourceActor } from './model/resource.ts';
export { FOREVER } from './model/time.ts';
export {
  capitalized,
  count,
  faultWords,
  listed,
  outcomeWords,
  PLAIN,
  pendingWords,
  textOf,
  verdictWords,
} from './model/words.ts';
export { properties, propertyById } from './properties/index.ts';
export {
  type Access,
  type Belief,
  type Chronicle,
  type ClientEnding,
  type Crash,
  chronicle,
  type Lease,
  type Message,
  type Pause,
} from './report/chronicle.ts';
export { type NarrationRow, rowsOf, sentence, tokenNote } from './report/narration.ts';
export { retell } from './report/retell.ts';
export { boundsOf, start } from './run/assemble.ts';
export { labelsOf, replay, run, scriptOf, traceOf } from './run/run.ts';
export { natural, scripted, seeded } from './run/schedulers.ts';
export { apply, ended, moves } from './run/step.ts';
export { explore } from './search/explore.ts';
export { fingerprint, traceHash } from './search/fingerprint.ts';
export type * as etcd from './servers/etcd.ts';
export * as postgres from './servers/postgres-statements.ts';
export { isRedisCommand } from './servers/redis/commands.ts';
export { type RawRedisRequest, rawRedisServer } from './servers/redis/raw-server.ts';
export { NeedsClock, type RedisReply, type RedisValue, type RunScript } from './servers/redis/replies.ts';
export type * as redis from './servers/redis-commands.ts';
export type * as zookeeper from './servers/zookeeper.ts';
export type * from './types/index.ts';
export { chargeSystem } from './workloads/charge.ts';
export { type DelayOf, withDelays } from './workloads/delays.ts';
export { afterTurn, idleLoad, type SaleState, saleSystem } from './workloads/hot-row.ts';
export { orderSystem } from './workloads/order.ts';
export { neverEndsIn, UNLISTED } from './workloads/workload.ts';
