// The options for a lease's two numbers, each flawed one with its breaking case.
import { shortDuration } from '#lib/units.ts';
import { type Design, emptyDesign, type Lock } from '../attack/design.ts';
import { piecesOfDesign, type SentenceSlot } from '../design/sentence.ts';
import type { LeaseFlaw } from '../rubric.ts';
import type { LeaseFacts, TemplateChoices, TemplateWay } from './template.ts';

/** An address can bring any TTL in this range. */
const minUsualTtl = 10;
const maxUsualTtl = 30;

/** Their client libraries send heartbeats unasked. */
const alwaysRenewed: readonly Lock[] = ['zookeeper', 'kubernetes-lease'];

const wordsOf = (slot: SentenceSlot, numbers: Partial<Design>): string =>
  piecesOfDesign({ ...emptyDesign, lock: 'lease', ...numbers }, { store: '' }).find((one) => one.slot === slot)!.text;

const secondsIn = (text = ''): number => (/^\d{1,5}(\.\d)?$/.test(text) ? Number(text) : Number.NaN);

/** `ways` are those of the lease's point. Where one of them has this flaw, its case is the one to show. */
export function leaseOptionsOf(
  { ttls, tooLong, heldFor }: LeaseFacts,
  ways: readonly TemplateWay[],
  lock: Lock,
  choices: TemplateChoices,
): Record<'ttl' | 'heartbeat', readonly TemplateWay[]> {
  const flawed = (lease: LeaseFlaw, general: string): Partial<TemplateWay> => ({
    lease,
    flaw: ways.find((way) => way.lease === lease)?.flaw ?? general,
  });
  const givenTtl = secondsIn(choices.ttl);
  const isUsual = givenTtl >= minUsualTtl && givenTtl <= maxUsualTtl;
  const lengths = [...new Set([...ttls, ...(isUsual ? [givenTtl] : []), tooLong])];
  const ttl = lengths.includes(givenTtl) ? givenTtl : ttls[0]!;
  const third = ttl >= 3 ? Math.floor(ttl / 3) : Math.floor((10 * ttl) / 3) / 10;
  const givenBeat = secondsIn(choices.heartbeat);
  const isInTime = givenBeat >= ttl / 10 && givenBeat <= ttl / 3;
  // A late renewal does no harm to work that ends within one TTL, so there it is no option.
  const needsRenewal = heldFor >= ttl;
  // Where every right design renews, the later sentences speak of the heartbeat.
  const tooShort = ways.find(({ lease }) => lease === 'short');
  const mayNotRenew = !alwaysRenewed.includes(lock) && (!!tooShort || heldFor < Math.min(ttl, ...ttls));
  const offered = [third, isInTime && givenBeat, needsRenewal && ttl, mayNotRenew && 0];
  const beats = [...new Set(offered.filter((seconds) => seconds !== false))];
  return {
    ttl: lengths.map((seconds) => ({
      id: String(seconds),
      says: wordsOf('ttl', { leaseSeconds: seconds }),
      ...(seconds === tooLong &&
        flawed('long', `A holder that crashes blocks the others for ${shortDuration(seconds)}.`)),
    })),
    heartbeat: beats.map((seconds) => ({
      id: String(seconds),
      says: wordsOf('heartbeat', { renews: seconds > 0, renewSeconds: seconds }),
      ...(seconds === ttl &&
        flawed(
          'lapses',
          `The lock expires after ${shortDuration(ttl)}, just before its renewal arrives, so a healthy holder loses it.`,
        )),
      ...(seconds === 0 && needsRenewal && { flaw: tooShort?.flaw }),
    })),
  };
}
