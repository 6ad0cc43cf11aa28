// The labels and captions of a still story, in the words of its scene.
import { FOREVER } from '#lib/lock/index.ts';
import { drains, usualLabels } from '../account/labels.ts';
import type { Hold, MarkOf, RunMark } from '../account/marks.ts';
import type { MarkWords } from '../account/timeline-of.ts';
import { amountOf, euros } from '../balance.ts';
import { asksBeliefs, type Moment, never, type StoryRun, showsTokens, tokenName, tokenValue } from '../run.ts';
import { showsValues, verbsOf } from '../store-lane.ts';
import { captionOf } from './captions.ts';

/** Renewals are named only if they keep a client waiting at `blockedAt`. */
type Shown = {
  readonly run: StoryRun;
  readonly holds: readonly Hold[];
  readonly end: Moment;
  readonly blockedAt?: Moment | undefined;
};

const tokenWords = (run: StoryRun, fence: number): string => `${tokenName(run)} ${tokenValue(run, fence)}`;
const told = (label: string, says = `${label}.`): MarkWords => ({ labels: [label], says });

export function stillWords(mark: RunMark, shown: Shown): MarkWords {
  const { run, end } = shown;
  const { words, voice, choices } = run;
  const who = voice.name(mark.who);
  const does = (label: string): MarkWords => told(label, `${who} ${label}.`);
  const writes = words.writes ?? 'writes';
  switch (mark.kind) {
    case 'held':
      return heldWords(mark.hold, shown);
    case 'believed':
      return { labels: asksBeliefs(run) ? ['thinks it holds it'] : [] };
    case 'access':
      return accessWords(mark, run);
    case 'aborted write':
      return told(writes, `${who}’s transaction has ended, so it cannot commit.`);
    case 'repeat': {
      const verb = mark.isRetry ? 'retries' : writes;
      return told(`${verb}, same key`, `${who} ${verb} with the same key, which has no effect.`);
    }
    case 'release':
      return told(
        `${who} ${mark.arrow === 'refused' ? 'tries to release' : mark.isAgain ? 'releases again' : 'releases'}`,
      );
    case 'turned away':
      return told(`${who} asks`, `${who} asks, and is turned away.`);
    case 'command':
      return told(`${who} ${mark.verb}`);
    case 'late request':
      return told(`${who}’s ${words.request ?? 'request'} arrives late`);
    case 'waiting':
      if (mark.key !== null) return does(`waits for ${voice.name(mark.key)}`);
      return mark.givesUp && mark.to <= end
        ? told('waits, gives up', `${who} waits, and then gives up.`)
        : does('waits');
    case 'busy':
      return does(`${words.busy} ${voice.duration(mark.lasts)}`);
    case 'late clock':
      return told(
        `clock ${voice.duration(mark.lasts)} behind`,
        `${who}’s clock is ${voice.duration(mark.lasts)} behind.`,
      );
    case 'token':
      return told(tokenWords(run, mark.fence), `${who} draws ${tokenWords(run, mark.fence)}.`);
    case 'check':
      return voice.terms.hold === 'lease' && choices.ttl < FOREVER
        ? told('checks', `${who} checks its lease.`)
        : told('checks', `${who} checks that it still has ${prizeOf(run)}.`);
    case 'giving up': {
      const label = run.stepping?.outcomeWords(mark.outcome).replace(/: held$/, '') ?? 'gives up';
      return told(label, `${who}: ${label}.`);
    }
    default: {
      const usual = usualLabels(mark, voice);
      const isWholeTerm =
        mark.kind === 'expiry' && mark.hold.terms.length === 1 && mark.hold.until - mark.hold.from === choices.ttl;
      const labels = usual.labels
        .slice(0, 1)
        .map((label) => (isWholeTerm ? `${label} after ${voice.duration(choices.ttl)}` : label));
      return { ...usual, labels, says: captionOf(mark, labels[0] ?? '', voice) };
    }
  }
}

export function prizeOf({ voice: { terms }, choices }: StoryRun): string {
  if (choices.lock === 'semaphore') return 'a permit';
  return terms.hold === null ? 'its turn' : terms.hold === 'visibility timeout' ? 'the message' : 'the lock';
}

/** In a finished story, only such an expiry is worth drawing. */
export const letsAnotherIn = ({ ended, end, who }: Hold, holds: readonly Hold[]): boolean =>
  ended === 'expired' && holds.some((other) => other.start >= end && other.who !== who);

function heldWords(hold: Hold, { run, holds, blockedAt = never }: Shown): MarkWords {
  const { fence, start, end, terms, of, ended, until } = hold;
  const { voice } = run;
  const who = voice.name(hold.who);
  const token = showsTokens(run) && fence !== 0 ? tokenWords(run, fence) : null;
  const isBlocking = drains(voice) && start <= blockedAt && blockedAt < end;
  const isRenewed = isBlocking && terms.length > 2;
  const labels = token
    ? [`${who}, ${token}`, `${who}, ${tokenValue(run, fence)}`]
    : [...(isRenewed ? [`${who} keeps renewing it`, `${who} renews`] : []), `${who} holds it`, who];
  const says = `${grantWords(hold, run, holds)}${token ? `, with ${token}` : ''}.`;
  const term = terms.at(-1);
  const leftMs = ended === 'expired' ? 0 : (term?.until ?? 0) - (end === never ? run.events.endsAt : until);
  const isDrained = drains(voice) && term && term.until < FOREVER && term.lasts > 0;
  const left = isDrained ? Math.max(0, Math.min(1, leftMs / term.lasts)) : null;
  // A key on one server of several is not the lock yet.
  if (run.stepping && of > 1) return { labels: [`${who}’s key`, who], says, left };
  if (!run.isBrief || token) return { labels, says, left };
  // A brief story has no label for the expiry, so the bar has it. A pause outlasts a lock of any length.
  const { ttl } = run.choices;
  const length = ttl < FOREVER ? `${who}’s ${voice.duration(ttl)} lock` : `${who}’s lock never expires`;
  const runsOut = isDrained && letsAnotherIn(hold, holds) && terms.length === 1;
  const isTold = isBlocking || (runsOut && run.events.pauses.length === 0);
  const renews = drains(voice) && terms.length > 2 ? [`${who} renews`] : [];
  return { labels: [...(isTold ? [length] : []), ...renews, who], says, left };
}

function grantWords({ who, key, server, of, fromStep }: Hold, run: StoryRun, holds: readonly Hold[]): string {
  const { name, terms } = run.voice;
  const { failovers, endings, beliefs } = run.events;
  if (failovers.some((one) => one.step === fromStep && one.to === server && one.who !== server))
    return `The ${name(server)} has a copy of ${name(who)}’s lock`;
  if (holds.some((one) => one.key !== key)) return `${name(who)} gets the lock on ${name(key)}`;
  const hasServers = holds.some((one) => one.server !== server);
  if (of > 1 && (hasServers || run.stepping)) return `${name(who)} gets the key on ${name(server)}`;
  const isUnused = endings.some((one) => one.who === who) && !beliefs.some((one) => one.who === who);
  if (isUnused) return `${name(who)}’s request gets ${prizeOf(run)}, but ${name(who)} never uses it`;
  const again = holds.some((one) => one.who === who && one.fromStep < fromStep) ? ' again' : '';
  return `${name(who)} gets ${prizeOf(run)}${again}${hasServers && terms.afterDeath === 'replica' ? ` from the ${name(server)}` : ''}`;
}

function accessWords({ access, from, at }: MarkOf<'access'>, run: StoryRun): MarkWords {
  const { what, accepted, fence, value } = access;
  const { words, choices, voice } = run;
  const who = voice.name(access.who);
  const hasRefusal = run.events.accesses.some((one) => !one.accepted);
  const isChecked = showsTokens(run) && (what === 'write' || (choices.fence === 'reads-and-writes' && hasRefusal));
  const amount = words.balance ? euros(amountOf(run, access)) : showsValues(run) && accepted ? value : null;
  const [verb, longVerb] = verbsOf(run, access);
  const token = isChecked ? `, ${tokenWords(run, fence)}` : '';
  const details = `${amount === null ? '' : ` ${amount}`}${token}`;
  const delay = from.at < at ? `${voice.duration(access.at - Math.floor(from.at))} on the way` : '';
  return told(
    // The arrow shows who it is, and the store's lane shows the amount.
    `${verb}${token}${delay && `, ${delay}`}`,
    `${who} ${longVerb}${details}${delay && `, after ${delay}`}${accepted ? '' : ', but is refused'}.`,
  );
}
