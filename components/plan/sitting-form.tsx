'use client';
// Asks how long the learner has, shows that sitting, and begins it. Without script it is a plain form.
import { type FormEvent, type ReactNode, startTransition, useEffect, useState } from 'react';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import { notSaved, useFormAction } from '#components/ui/use-form-action.ts';
import { takeLevel, useDepth } from '#lib/browser/depth.ts';
import { enterEvening, leaveEvening } from '#lib/browser/evening.ts';
import { refreshMe } from '#lib/browser/me.ts';
import type { Depth } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { inHours } from '#lib/plan/minutes.ts';
import { defaultSitting } from '#lib/plan/settings.ts';
import { minutesLeft, type OfferedSitting } from '#lib/plan/shown.ts';
import { Choice } from './choice.tsx';
import { EveningSteps } from './evening-steps.tsx';
import type { PlanFault, SavePlan } from './setup-form.tsx';

type Props = {
  readonly sittings: readonly OfferedSitting[];
  /** That of the learner's plan. */
  readonly level: Depth | null;
  readonly start: SavePlan;
};

export function SittingForm({ sittings, level: planned, start }: Props): ReactNode {
  const [fault, post, pending] = useFormAction<PlanFault | null>(start, null, () => ({
    field: 'form',
    message: notSaved(),
  }));
  const [minutes, setMinutes] = useState<number>(defaultSitting);
  const readingLevel = useDepth();
  const level = planned ?? readingLevel ?? defaultDepth;
  const { evening } = sittings.find((one) => one.minutes === minutes)!;
  useEffect(() => refreshMe, []);
  useEffect(() => {
    if (fault && !pending) leaveEvening();
  }, [fault, pending]);

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (pending) return;
    takeLevel(level);
    enterEvening(evening);
    // After its own post React resets the form, and a failed one would lose the choice.
    startTransition(() => post(new FormData(event.currentTarget)));
  }

  return (
    <form action={post} onSubmit={submit} className="max-w-none!">
      <input type="hidden" name="level" value={level} />
      <Choice
        legend="How much time do you have?"
        name="minutes"
        options={sittings.map(({ minutes: value }) => ({ value, label: inHours(value) }))}
        chosen={minutes}
        choose={setMinutes}
      />
      <noscript>
        <p className="mb-3 text-sm text-muted">This is the list for one hour. Home lists the sitting that you start.</p>
      </noscript>
      <EveningSteps steps={evening.steps} />
      <Actions>
        <MainButton type="submit" aria-disabled={pending}>
          {pending ? 'Opening…' : `Start, ${minutesLeft(evening)} min`}
        </MainButton>
        <p role="alert" className="order-first w-full empty:sr-only">
          {fault?.message}
        </p>
      </Actions>
      <EnterClicksMainButton />
    </form>
  );
}
