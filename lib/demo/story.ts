// The runs of the home page. The server computes them with the engine, and the page only plays them. They show who has
// the lock, who is paused and which tickets are sold; the page of the demo shows every message.
import { chronicle, compile, type Fence, type NodeId, type Scenario } from '#lib/lock/index.ts';
import { type CrowdPicture, crowdOf, maxLaneClients } from '#lib/timeline/crowd.ts';
import { scaleOf, xAt } from '#lib/timeline/scale.ts';
import { firstTrace } from './trace-of.ts';

/** Shares of the width, from 0 to 1. */
type Span = { readonly from: number; readonly to: number };
type LockBar = Span & { readonly who: NodeId; readonly hue: number; readonly token: Fence | null };
export type Access = {
  readonly at: number;
  readonly who: NodeId;
  readonly hue: number;
  readonly what: 'looks' | 'sells' | 'refused';
};
/** A caption, shown from `at` on. */
type Caption = { readonly at: number; readonly words: string };

export type LanePicture = {
  readonly clients: readonly NodeId[];
  /** Who has the lock according to the lock, and according to each client. */
  readonly records: readonly LockBar[];
  readonly beliefs: readonly LockBar[];
  readonly pauses: readonly (Span & { readonly who: NodeId })[];
  readonly accesses: readonly Access[];
  readonly captions: readonly Caption[];
};

export type Story = { readonly id: string; readonly title: string } & (
  | { readonly kind: 'crowd'; readonly picture: CrowdPicture }
  | { readonly kind: 'lanes'; readonly picture: LanePicture }
);

const stories = new Map<string, Story>();

export function storyOf(scenario: Scenario): Story {
  const story = stories.get(scenario.id) ?? makeStory(scenario);
  stories.set(scenario.id, story);
  return story;
}

function makeStory(scenario: Scenario): Story {
  const system = compile(scenario);
  const trace = firstTrace(system);
  const { id, title } = scenario;
  if (Object.keys(scenario.clients).length > maxLaneClients) {
    return { id, title, kind: 'crowd', picture: crowdOf(trace, scenario) };
  }
  const events = chronicle(trace, system);
  const scale = scaleOf(
    trace,
    [...events.leases, ...events.pauses].map(({ until }) => until),
  );
  const share = (x: number) => Math.round((1000 * x) / scale.endX) / 1000;
  const after = (step: number) => share(scale.stepX[step + 1] as number);
  const clients = Object.keys(scenario.clients);
  const isChecked = scenario.resource !== 'none';
  const lockBar = (who: NodeId, fence: Fence, from: number, to: number): LockBar => {
    return { who, hue: clients.indexOf(who), token: isChecked ? fence : null, from, to };
  };
  const records = events.leases.map(({ who, fence, fromStep, untilStep, until }) =>
    lockBar(who, fence, after(fromStep), untilStep === null ? share(xAt(scale, until)) : after(untilStep)),
  );
  const beliefs = events.beliefs.map(({ who, fence, fromStep, untilStep }) =>
    lockBar(who, fence, after(fromStep), untilStep === null ? 1 : after(untilStep)),
  );
  const pauses = events.pauses.map(({ who, step, until }) => {
    return { who, from: after(step), to: share(xAt(scale, until)) };
  });
  const accesses = events.accesses.map(({ who, what, accepted, step }): Access => {
    const outcome = !accepted ? 'refused' : what === 'read' ? 'looks' : 'sells';
    return { at: after(step), who, hue: clients.indexOf(who), what: outcome };
  });
  const expired = records.filter((_, at) => events.leases[at]?.ended === 'expired');
  // Only the first look has a caption, and only in the run without tokens. The reader knows it after that.
  const captionedLook = isChecked ? undefined : accesses.find(({ what }) => what === 'looks');
  const firstSale = accesses.find(({ what }) => what === 'sells');
  const captions = [
    ...records.map(({ who, token, from }, at) => ({
      at: from,
      words: `${who} gets the lock${tokenWords(token, at)}.`,
    })),
    ...(isChecked ? [] : expired.map(({ to }) => ({ at: to, words: 'The lock’s time limit, its TTL, is up.' }))),
    ...pauses.map(({ who, from }) => ({ at: from, words: `${who} is paused.` })),
    ...accesses
      .filter((access) => access.what !== 'looks' || access === captionedLook)
      .map((access) => ({ at: access.at, words: accessWords(access, access !== firstSale) })),
  ].sort((a, b) => a.at - b.at);
  return { id, title, kind: 'lanes', picture: { clients, records, beliefs, pauses, accesses, captions } };
}

function tokenWords(token: Fence | null, at: number): string {
  if (token === null) return '';
  return `, and token ${token}${at === 0 ? ' from a counter' : ''}`;
}

function accessWords({ who, what }: Access, again: boolean): string {
  if (what === 'looks') return `${who} sees that the seat is free.`;
  if (what === 'refused') return `${who} wakes up. Its token is too old: no ticket.`;
  return again ? `${who} wakes up and sells it again.` : `${who} sells the seat.`;
}
