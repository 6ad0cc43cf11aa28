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

/** “1 ticket: €180” is “1 ticket”, “charged by A” is “by A”, and “no charge” is “none”. */
const shortEffectOf = (effect: string): string =>
  effect.replace(/: .*|^\w+ (?=by |to |for |twice)/, '').replace(/^(no|nothing) .*/, 'none');

/** The best wording first and the shortest last. */
function stateWords(run: StoryRun, accepted: readonly Access[]): string[] {
  const writes = accepted.filter(({ what }) => what === 'write');
  const effect = effectWords(run, writes, run.voice.name);
  const last = writes.at(-1);
  if (effect) return [...new Set([effect, shortEffectOf(effect)])];
  if (checksTokens(run)) {
    const checked = run.choices.fence === 'writes' ? writes : accepted;
    const highest = tokenValue(run, Math.max(0, ...checked.map(({ fence }) => fence)));
    const name = tokenName(run);
    return highest === 0 ? [`no ${name}`] : [`highest ${name}: ${highest}`, `${name} ${highest}`];
  }
  if (run.words.writes === undefined) return [`value: ${last?.value ?? 0}`, `${last?.value ?? 0}`];
  const who = last && run.voice.name(last.who);
  return who ? [`last write: ${who}`, `by ${who}`] : ['no write yet', 'empty'];
}

/** The state before the run, and after each access from `from` to `to`. */
export function statesOf(run: StoryRun, ending: StoryEnding, from: Moment, to: Moment): TimedState[] {
  const accepted = run.events.accesses.filter((one) => one.accepted && moment(one.at, one.step) <= to);
  const lost = accepted.find((one) => one.what === 'write' && unseenWrite(run, one));
  const harm = ending.lane === storeLane ? ending.at : lost && moment(lost.at, lost.step);
  const earlier = accepted.filter(({ at, step }) => moment(at, step) < from).length;
  const states = [...Array(accepted.length + 1).keys()].slice(earlier).map((count): TimedState => {
    const access = accepted[count - 1];
    const at = access ? moment(access.at, access.step) : -1;
    const writer = accepted.slice(0, count).findLast(({ what }) => what === 'write');
    return {
      lane: storeLane,
      hue: writer ? run.clients.indexOf(writer.who) : null,
      at: count === earlier ? -1 : at,
      labels: stateWords(run, accepted.slice(0, count)),
      isHarmed: ending.isBroken && harm !== undefined && harm <= Math.max(at, from),
    };
  });
  // Most reads change nothing.
  const lookOf = (state?: TimedState): string => [state?.hue, state?.labels, state?.isHarmed].join();
  return states.filter((state, at) => lookOf(state) !== lookOf(states[at - 1]));
}
