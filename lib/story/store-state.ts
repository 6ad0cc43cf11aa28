// What the store holds after each access, in the words of the scene: "sold to A", "highest token: 35", "value: 1".
import { type Access, listed } from '#lib/lock/index.ts';
import { amountOf, euros, type StoreRun } from './balance.ts';
import {
  checksTokens,
  type Moment,
  moment,
  type PlotState,
  type StoryEnding,
  type StoryRun,
  storeLane,
  tokenName,
  tokenValue,
} from './run.ts';
import { unseenWrite } from './store-lane.ts';

/** For writes whose effects add up: the state before the first one, and the words before the names of the writers. */
const effects: { readonly [verb: string]: readonly [before: string, after: string] } = {
  sells: ['free', 'sold to'],
  books: ['free', 'booked for'],
  reserves: ['free', 'reserved for'],
  charges: ['no charge', 'charged by'],
  'pays €80': ['nothing paid', 'paid by'],
  runs: ['not run', 'run by'],
  'runs it': ['not run', 'run by'],
  'sends it': ['not sent', 'sent by'],
  'uses it': ['unused', 'used by'],
};

export function effectWords(run: StoreRun, writes: readonly Access[]): string | undefined {
  const { words } = run;
  if (words.balance) return euros(amountOf(run, writes.at(-1)));
  if (words.tally?.[writes.length]) return words.tally[writes.length];
  const effect = effects[words.writes ?? ''];
  if (!effect) return undefined;
  const writers = writes.map(({ who }) => who);
  if (writers.length === 0) return effect[0];
  if (writers.length <= 3 && new Set(writers).size === writers.length) return `${effect[1]} ${listed(writers)}`;
  return `${effect[1].replace(/ \w+$/, '')} ${writers.length === 2 ? 'twice' : `${writers.length} times`}`;
}

/** The best wording first and the shortest last. */
function stateWords(run: StoryRun, accepted: readonly Access[]): string[] {
  const writes = accepted.filter(({ what }) => what === 'write');
  const effect = effectWords(run, writes);
  const last = writes.at(-1);
  if (checksTokens(run)) {
    const checked = run.choices.fence === 'writes' ? writes : accepted;
    const highest = tokenValue(run, Math.max(0, ...checked.map(({ fence }) => fence)));
    const token = `highest ${tokenName(run)}: ${highest === 0 ? 'none' : highest}`;
    return effect ? [`${effect}, ${token}`, token] : [token];
  }
  if (effect) return [effect];
  if (run.words.writes === undefined) return [`value: ${last?.value ?? 0}`];
  return [last ? `last write: ${last.who}` : 'no write yet'];
}

/** The state before the run, and after each access from `from` to `to`. */
export function statesOf(run: StoryRun, ending: StoryEnding, from: Moment, to: Moment): PlotState[] {
  const accepted = run.events.accesses.filter((one) => one.accepted && moment(one.at, one.step) <= to);
  const lost = accepted.find((one) => one.what === 'write' && unseenWrite(run, one));
  const harm = ending.lane === storeLane ? ending.at : lost && moment(lost.at, lost.step);
  const earlier = accepted.filter(({ at, step }) => moment(at, step) < from).length;
  return [...Array(accepted.length + 1).keys()].slice(earlier).map((count) => {
    const access = accepted[count - 1];
    const at = access ? moment(access.at, access.step) : -1;
    const isHarmed = ending.isBroken && harm !== undefined && harm <= at;
    return { at, labels: stateWords(run, accepted.slice(0, count)), isHarmed };
  });
}
