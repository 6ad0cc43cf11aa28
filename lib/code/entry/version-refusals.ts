// What it means when a lock does not run with one version of its client, or with any.
import type { LockFiles } from '../question.ts';
import type { VersionNotes } from '../runtime/clients/versions.ts';
import { versionWords } from './client-version.ts';
import { CannotRun } from './obstacles.ts';
import { isUsable, type WrapperCandidate } from './wrapper/candidate.ts';

/** The client is there, but is used wrongly. That fails in Node too, and a stub would hide it. */
export const isMisuse = ({ obstacles }: CannotRun): boolean =>
  obstacles.some(({ words }) => /TypeError.*not a (function|constructor)/.test(words));

/** It never gets to its work, although the lock is free. */
export const isIdle = ({ fault, works, leaving }: WrapperCandidate['run']): boolean =>
  !fault && !works && leaving.length === 0;

/**
 * For an entry that runs with another version. False if it may be the check that falls short. `isOtherInterface`: one
 * of the two is version 3, which takes callbacks and returns no promises.
 */
export function cannotRunAtAll(candidate: WrapperCandidate, refusal: CannotRun, isOtherInterface: boolean): boolean {
  return isIdle(candidate.run) || (isOtherInterface && (!isUsable(candidate) || isMisuse(refusal)));
}

export type VersionRefusal = {
  readonly refusal: CannotRun;
  readonly versions: readonly number[];
  readonly notes: VersionNotes;
};

/** The first refusal, with what the project and the other versions add to it. */
export function joinRefusals(
  refusals: readonly VersionRefusal[],
  files: LockFiles,
  clientNotes: readonly string[],
): CannotRun {
  const [{ refusal, versions, notes }, ...others] = refusals as [VersionRefusal, ...VersionRefusal[]];
  const reason = notes.changes.length > 0 && files.nodeRedis?.reason;
  const sentences = [
    ...(files.problems ?? []),
    ...clientNotes,
    ...(reason ? [`Used ${versionWords(versions)}, since ${reason}.`] : []),
  ];
  const ofOthers = others.flatMap((other) => {
    const [first] = other.refusal.obstacles;
    return !first || first.words === refusal.message
      ? []
      : { line: null, words: `With ${versionWords(other.versions)}: ${first.words}` };
  });
  const obstacles = [...refusal.obstacles, ...sentences.map((words) => ({ line: null, words })), ...ofOthers];
  return new CannotRun(obstacles, refusal.wrapper, refusal.files);
}
