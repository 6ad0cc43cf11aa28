'use server';
// Saving the plan's settings and starting an evening. Plain form posts, so that both work before any script runs.
import { redirect } from 'next/navigation';
import * as z from 'zod';
import type { OfferReply } from '#components/plan/offer-form.tsx';
import type { PlanFault } from '#components/plan/setup-form.tsx';
import { depths } from '#lib/cards/card.ts';
import { addDays } from '#lib/day.ts';
import { storeEnding, storeMinutes, storeSettings } from '#lib/node/server/plan/plan.ts';
import { replanTonight, startTonight } from '#lib/node/server/plan/tonight.ts';
import { action } from '#lib/node/server/session/action.ts';
import { learnerDay, learnerZone } from '#lib/node/server/session/zone.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { dateFault, maxMinutes } from '#lib/plan/settings.ts';
import { currentStep, type ShownEvening } from '#lib/plan/shown.ts';
import { outcomes } from '#lib/plan/types.ts';

const settings = z.strictObject({
  interview: z.string().max(10).nullable(),
  minutes: z.coerce.number().int().min(5).max(maxMinutes),
  level: z.enum(depths),
  kept: z.array(z.string().max(80)).max(40),
});

const runSave = action(settings.extend({ isOffer: z.boolean() }), async (viewer, { isOffer, ...input }) => {
  const now = Date.now();
  const before = await findSettings(viewer.id);
  await storeSettings(viewer.id, { ...input, zone: await learnerZone() }, now);
  // Offered minutes are meant for this date, however many they are.
  if (isOffer) await storeMinutes(viewer.id, input.minutes, now);
  const hasMoreMinutes = !isOffer && before !== null && input.minutes > before.minutes;
  await replanTonight(viewer.id, now, await learnerDay(now), { hasMoreMinutes });
  return { kind: 'saved' as const };
});

const notUnderstood: PlanFault = {
  field: 'form',
  message: 'The form could not be read. Reload the page and try again.',
};

export async function savePlan(_before: PlanFault | null, form: FormData): Promise<PlanFault | null> {
  // An action is a public address, so the input may not be a form.
  if (!(form instanceof FormData)) return notUnderstood;
  // Released forms post their “Skip”.
  if (form.has('skip')) redirect('/');
  const today = (await learnerDay(Date.now())).date;
  const read = (name: string) => String(form.get(name) ?? '');
  const interview = form.get('none') === null ? read('interview') : null;
  const isOffer = form.has('offer');
  const wanted = { interview, minutes: Number(read(isOffer ? 'offer' : 'minutes')), level: read('level') };
  const fault = wanted.interview === null ? null : dateFault(wanted.interview, today);
  if (fault !== null) return { field: 'interview', message: fault };
  const kept = form.getAll('kept').map(String);
  const result = await runSave({ ...wanted, kept, isOffer } as Parameters<typeof runSave>[0]);
  if (result.kind !== 'saved') return notUnderstood;
  redirect('/');
}

const runAccept = action(
  settings.pick({ minutes: true }),
  async (viewer, { minutes }) => {
    if (!(await findSettings(viewer.id))) return { kind: 'no-plan' as const };
    await storeMinutes(viewer.id, minutes, Date.now());
    return { kind: 'saved' as const };
  },
  (_, who) => (who ? null : ({ kind: 'no-plan' } as const)),
);

/** Gives the evenings that are not begun the minutes that the plan has offered. */
export async function acceptOffer(_before: OfferReply | null, form: FormData): Promise<OfferReply> {
  const refusal = { kind: 'not-saved', message: notUnderstood.message } as const;
  if (!(form instanceof FormData)) return refusal;
  const minutes = Number(form.get('offer'));
  if ((await runAccept({ minutes })).kind !== 'saved') return refusal;
  return { kind: 'saved', message: `Your plan now has ${minutes} minutes an evening.` };
}

const openCurrentStep = (evening: ShownEvening): never => redirect(evening.steps[currentStep(evening)]?.href ?? '/');

const runStart = action(
  z.strictObject({ mayAdd: z.boolean() }),
  async (viewer, input) => {
    const now = Date.now();
    // A visitor without a plan has not seen tonight's steps, so they cannot start them.
    const isPlanned = (await findSettings(viewer.id)) !== null;
    return isPlanned ? startTonight(viewer.id, now, await learnerDay(now), input) : null;
  },
  (_, who) => (who ? null : ({ kind: 'no-plan' } as const)),
);

/**
 * Begins or continues tonight at its first open step. Start and Continue post `round=current`, since another device
 * may have finished the evening. Released forms have no field.
 */
export async function startEvening(form?: FormData): Promise<void> {
  const evening = await runStart({ mayAdd: !(form instanceof FormData && form.get('round') === 'current') });
  if (!evening || !('steps' in evening)) return;
  openCurrentStep(evening);
}

const runSitting = action(settings.omit({ kept: true }), async (viewer, input) => {
  const now = Date.now();
  const day = await learnerDay(now);
  const { kept = [] } = (await findSettings(viewer.id)) ?? {};
  await storeSettings(viewer.id, { ...input, kept, zone: await learnerZone() }, now);
  await replanTonight(viewer.id, now, day);
  return startTonight(viewer.id, now, day, { mayAdd: false });
});

/** Makes tomorrow the interview's date, and opens the first step of the sitting. Returns only to say why it failed. */
export async function startSitting(_before: PlanFault | null, form: FormData): Promise<PlanFault | null> {
  if (!(form instanceof FormData)) return notUnderstood;
  const interview = addDays((await learnerDay(Date.now())).date, 1);
  const wanted = { interview, minutes: Number(form.get('minutes')), level: form.get('level') };
  const result = await runSitting(wanted as Parameters<typeof runSitting>[0]);
  if (!('steps' in result)) return notUnderstood;
  return openCurrentStep(result);
}

const runEnd = action(
  z.strictObject({ outcome: z.enum(outcomes).nullable(), next: z.enum(['stop', 'go-on']) }),
  async (viewer, { outcome, next }) => {
    const now = Date.now();
    await storeEnding(viewer.id, outcome, next === 'stop', (await learnerDay(now)).date, now);
    return { kind: 'saved' as const };
  },
  (_, who) => (who ? null : ({ kind: 'no-plan' } as const)),
);

/** Stores how the interview went, and whether the learner stops or goes on. */
export async function endPlan(form: FormData): Promise<void> {
  if (!(form instanceof FormData)) return;
  const result = await runEnd({ outcome: form.get('outcome'), next: form.get('next') } as Parameters<typeof runEnd>[0]);
  if (result.kind === 'saved') redirect('/');
}
