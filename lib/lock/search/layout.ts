// Where the numbers lie in the typed arrays that the search reads at every move. This file imports nothing, since only
// then does every bundler replace these names with their values, which makes the search about a tenth faster.

/** FOREVER as a time in a cell. */
export const NEVER = 0x7fffffff;
/** In a cache: not computed yet. So it cannot be a result. */
export const MISSING = 0;
/** The cells in a slot of a cache: two keys and a result. */
export const SLOT = 3;
/** As the number of a part: no part. */
export const NONE = 0;
/** As surroundings (effects.ts): no cut, no node that is down, no connection that is about to close. */
export const UNDISTURBED = 0;

// ---- the row of a state (pack.ts) -----------------------------------------------------------------------------------

export const REST = 0;
export const OBSERVED = 1;
/** From here on, the local state of each node. */
export const NODES = 2;

// ---- a state in the set of states (states.ts) -----------------------------------------------------------------------

/** A chunk has 2 to the power of this many states. */
export const CHUNK_BITS = 10;
export const IN_CHUNK = 1023;
/** After its row, a state has two notes: the state before it on the shortest way, and the number of moves to it. */
export const NOTES = 2;
export const FROM = 0;
export const DEPTH = 1;

// ---- the facts about a local state (locals.ts), which begin at FACTS * id -------------------------------------------

export const FACTS = 8;
/** The state of the node. */
export const STATE = 0;
/** The facts 1 to SHORT are the same local state that many milliseconds later, or MISSING. */
export const SHORT = 3;
/** How many milliseconds can pass before something must happen here. */
export const HORIZON = 4;
/** 1 if it can affect the moves of other nodes: the node is down, or one of its connections is about to close. */
export const DISTURBS = 5;
/** Where its items begin and end. */
export const FIRST = 6;
export const END = 7;

// ---- an item: a pending thing within one local state (locals.ts) ----------------------------------------------------

export const ITEM = 4;
/** The id of the pending thing, its part, and how soon it can happen. */
export const AWAITED = 0;
export const WHAT = 1;
export const EARLIEST = 2;
/** The place of the effect of taking it UNDISTURBED, or MISSING. */
export const EFFECT = 3;

// ---- an effect (effects.ts) -----------------------------------------------------------------------------------------

/** The local state of the actor afterwards, and the events. */
export const LOCAL = 0;
export const EVENTS = 1;
/**
 * Where the effect ends. From SENDS up to there, it has the slot and the id of each thing that is sent to another node.
 */
export const SENDS_END = 2;
export const SENDS = 3;
