// The result of an attack. Plain JSON, so a page can show it without the engine.
import type { Choices, PropertyId } from '#lib/lock/index.ts';
import type { Story } from '#lib/story/story.ts';
import type { ThreatId } from './target.ts';

/** A run with a fault that the design survives. */
export type SafeRun = {
  readonly happened: string;
  readonly story: Story;
  readonly run: Broken['run'];
};

export type Broken = {
  readonly kind: 'broken';
  readonly threat: ThreatId;
  /** "Your server freezes here for 40 seconds and wakes up. What stops its write?" */
  readonly question: string;
  readonly happened: string;
  readonly story: Story;
  readonly run: { readonly choices: Choices; readonly property: PropertyId; readonly script: readonly string[] };
};

export type AttackResult = (
  | Broken
  | {
      readonly kind: 'holds';
      /** It follows "Nothing broke: " and has no full stop. */
      readonly bounds: string;
      readonly safeRun: SafeRun | null;
      /** One sentence on what the lock is worth, from a second attack without it. */
      readonly withoutLock: string | null;
    }
  | { readonly kind: 'unknown'; readonly why: string }
) & {
  /** The design that was attacked, and any part of it that has no effect here. */
  readonly ran: string;
  readonly guarantee: string;
  /** What the model assumes, replaces or leaves out. */
  readonly notes: readonly string[];
};

/** The result in a sentence or two, for a reader without the picture. */
export function outcomeOf(result: AttackResult): string {
  if (result.kind === 'holds') return `Nothing broke: ${result.bounds}. ${result.withoutLock ?? ''}`.trimEnd();
  return result.kind === 'broken' ? result.happened : result.why;
}
