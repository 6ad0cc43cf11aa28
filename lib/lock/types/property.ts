// A property: a state that is folded over the events, and a check of that state.
import type { LockEvent } from './event.ts';
import type { Instant } from './time.ts';
import type { Json, PropertyId } from './value.ts';
import type { Wording } from './wording.ts';
import type { World } from './world.ts';

export type Property<S extends Json = Json> = {
  readonly id: PropertyId;
  /** For example 'At most one client believes that it holds the lock.' */
  readonly title: string;
  /** 'always' must hold in every world, 'sometimes' in at least one, which catches a scenario where nothing happens. */
  readonly kind: 'always' | 'sometimes';
  readonly start: S;
  /** `now` is true time, which no node can read. */
  observe(state: S, event: LockEvent, now: Instant): S;
  holds(state: S, world: World, ended: boolean): boolean;
  /** One sentence that says what went wrong. Called only if `holds` is false. */
  violation(state: S, world: World, wording: Wording): string;
};
