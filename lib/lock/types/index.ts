// The vocabulary of the lock engine: time, the world, actors, backends, programs, faults, moves, verdicts. Types only.
// A world is one plain JSON value, so undo, replay, sharing and search work on all of it, and the same run gives the
// same hash in Node, in a page and in a web worker.
export type * from './actor.ts';
export type * from './backend.ts';
export type * from './event.ts';
export type * from './fault.ts';
export type * from './operation.ts';
export type * from './options.ts';
export type * from './program.ts';
export type * from './property.ts';
export type * from './run.ts';
export type * from './scenario.ts';
export type * from './search.ts';
export type * from './settings.ts';
export type * from './time.ts';
export type * from './value.ts';
export type * from './wording.ts';
export type * from './world.ts';
