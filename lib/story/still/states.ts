// What the store of a still story holds after each access: "sold to A", "highest token: 35", "value: 1".
import type { Access } from '#lib/lock/index.ts';
import type { TimedState } from '../clock/timeline.ts';
import {
  checksTokens,
  type Moment,
  moment,
  type StoryEnding,
  type StoryRun,
  storeLane,
  tokenName,
  tokenValue,
} from '../run.ts';
import { unseenWrite } from '../store-lane.ts';
import { effectWords } from '../store-state.ts';

/** The best wording first and the shortest last. */
function stateWords(run: StoryRun, accepted: readonly Access[]): string[] {
  const writes = accepted.filter(({ what }) => what === 'write');
  const effect = effectWords(run, writes, run.voice.name);
  const last = writes.at(-1);
  if (checksTokens(run)) {
    const checked = run.choices.fence === 'writes' ? writes : accepted;
    const highest = tokenValue(run, Math.max(0, ...checked.map(({ fence }) => fence)));
    const token = `highest ${tokenName(run)}: ${highest === 0 ? 'none' : highest}`;
    return effect ? [`${effect}, ${token}`, token] : [token];
  }
  if (effect) return [effect];
  if (run.words.writes === undefined) return [`value: ${last?.value ?? 0}`];
  return [last ? `last write: ${run.voice.name(last.who)}` : 'no write yet'];
}

/** The state before the run, and after each access from `from` to `to`. */
export function statesOf(run: StoryRun, ending: StoryEnding, from: Moment, to: Moment): TimedState[] {
  const accepted = run.events.accesses.filter((one) => one.accepted && moment(one.at, one.step) <= to);
  const lost = accepted.find((one) => one.what === 'write' && unseenWrite(run, one));
  const harm = ending.lane === storeLane ? ending.at : lost && moment(lost.at, lost.step);
  const earlier = accepted.filter(({ at, step }) => moment(at, step) < from).length;
  return [...Array(accepted.length + 1).keys()].slice(earlier).map((count) => {
    const access = accepted[count - 1];
    const at = access ? moment(access.at, access.step) : -1;
    const isHarmed = ending.isBroken && harm !== undefined && harm <= at;
    return { lane: storeLane, hue: null, at, labels: stateWords(run, accepted.slice(0, count)), isHarmed };
  });
}
