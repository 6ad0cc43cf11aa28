'use client';
// Asks for the date of the interview, the time that the learner has and the level. Each change plans the evenings
// below again.
import Link from 'next/link';
import {
  type FormEvent,
  type ReactNode,
  startTransition,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import { notSaved, useFormAction } from '#components/ui/use-form-action.ts';
import { takeLevel, useDepth } from '#lib/browser/depth.ts';
import { refreshMe } from '#lib/browser/me.ts';
import { type Depth, depths } from '#lib/cards/card.ts';
import { depthNames } from '#lib/cards/depth.ts';
import { addDays } from '#lib/day.ts';
import { isImminent } from '#lib/plan/dates.ts';
import { inHours } from '#lib/plan/minutes.ts';
import { minutesToSave } from '#lib/plan/planner/cuts.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import { fitInWords, type Names, postsOf, sittingInWords } from '#lib/plan/posts.ts';
import { dateFault, defaultSitting, maxDays, minutesOffered, sittingsOffered, startFor } from '#lib/plan/settings.ts';
import { defaultMinutes, hasCuts, type Plan, type PlanSettings, type Progress } from '#lib/plan/types.ts';
import { Choice, formRow } from './choice.tsx';
import { EveningPosts } from './evening-posts.tsx';
import { LeftOut, LinkToLeftOut } from './left-out.tsx';

export type PlanFault = { readonly field: 'interview' | 'form'; readonly message: string };
export type SavePlan = (before: PlanFault | null, form: FormData) => Promise<PlanFault | null>;

type Props = {
  /** The present moment, at which a sitting begins. */
  readonly present: Pick<Progress, 'now' | 'today'>;
  readonly settings: PlanSettings;
  /** The first value of the date field if there is no date. */
  readonly suggested: string;
  /** The learner's state when the next evening begins. If tonight is over, that is tomorrow. */
  readonly progress: Progress;
  /** The minutes of that evening that are already spent. */
  readonly taken: number;
  readonly names: Names;
  /** Whether the minutes of `settings` are for one sitting, and not for each evening. */
  readonly wasOneSitting: boolean;
  /** Whether there is a plan already. If not, the form can be skipped. */
  readonly isChange: boolean;
  readonly save: SavePlan;
  readonly children?: ReactNode;
};

/** The choices, with the one that was saved. */
const offering = (offered: readonly number[], saved: number): readonly number[] =>
  [...new Set([...offered, saved])].sort((one, two) => one - two);

export function SetupForm(props: Props) {
  const { present, settings, suggested, progress, taken, names, wasOneSitting, isChange, save, children } = props;
  const today = present.today.date;
  const [posted, post, pending] = useFormAction<PlanFault | null>(save, null, () => ({
    field: 'form',
    message: notSaved(),
  }));
  const [date, setDate] = useState(settings.interview ?? suggested);
  const [hasNone, setHasNone] = useState(settings.interview === null);
  const saved = {
    evening: wasOneSitting ? defaultMinutes : settings.minutes,
    sitting: wasOneSitting ? settings.minutes : defaultSitting,
  };
  const [perEvening, setPerEvening] = useState(saved.evening);
  const [sitting, setSitting] = useState(saved.sitting);
  const [chosenLevel, setLevel] = useState<Depth | null>(isChange ? settings.level : null);
  // A first plan starts at the level that the learner chose in a lesson.
  const readingLevel = useDepth();
  const level = chosenLevel ?? readingLevel ?? settings.level;
  const field = useRef<HTMLInputElement>(null);

  const message = hasNone ? null : dateFault(date, today);
  // Without script the page comes back with the server's message, which may be about a date that the field no longer
  // shows.
  const isCurrent = posted?.field === 'form' || date === (settings.interview ?? suggested);
  const fault: PlanFault | null = message === null ? (isCurrent ? posted : null) : { field: 'interview', message };
  const isSoon = !hasNone && message === null && isImminent(date, today);
  const isPlanned = !hasNone && message === null;
  const minutes = isSoon ? sitting : perEvening;
  const preview = useMemo(() => {
    if (!isPlanned) return null;
    const from = { ...progress, ...(isSoon && present), startedOn: startFor(date, today, progress.startedOn) };
    const planWith = (all: number): Plan =>
      planFor(from, { interview: date, minutes: all, level }, { minutes: Math.max(0, isSoon ? all : all - taken) });
    const plan = planWith(minutes);
    return {
      posts: postsOf(plan, from.today.date, names),
      leftOut: plan.leftOut,
      isSitting: plan.isSitting,
      minutes,
      planWith,
    };
  }, [isPlanned, isSoon, progress, taken, present, today, date, minutes, level, names]);
  // The search makes many plans, so the posts are drawn first.
  const settled = useDeferredValue(preview);
  const offer = useMemo(
    () =>
      settled && !settled.isSitting && hasCuts(settled.leftOut)
        ? minutesToSave(settled.minutes, settled.leftOut, settled.planWith)
        : undefined,
    [settled],
  );

  useEffect(() => {
    if (posted?.field === 'interview') field.current?.focus();
  }, [posted]);
  // Another plan has other cards for tonight, and the site's header shows their number.
  useEffect(() => refreshMe, []);

  function submit(event: FormEvent<HTMLFormElement>) {
    const { submitter } = event.nativeEvent as SubmitEvent;
    event.preventDefault();
    if (message !== null) return field.current?.focus();
    takeLevel(level);
    // After its own post React resets the form, and a failed one would lose the choices.
    startTransition(() => post(new FormData(event.currentTarget, submitter)));
  }

  return (
    <form action={post} onSubmit={submit} noValidate className="max-w-none!">
      <div className="border-b border-line">
        <div className={formRow}>
          <label htmlFor="interview" className="text-muted">
            Date
          </label>
          <div className="flex flex-wrap items-center gap-x-5 gap-y-2">
            <input
              ref={field}
              id="interview"
              name="interview"
              type="date"
              min={today}
              max={addDays(today, maxDays)}
              value={hasNone ? '' : date}
              disabled={hasNone}
              aria-invalid={fault?.field === 'interview' || undefined}
              aria-describedby={fault?.field === 'interview' ? 'interview-fault' : undefined}
              onChange={(event) => setDate(event.target.value)}
              className="field w-auto! disabled:opacity-50"
            />
            <label className="flex min-h-11 items-center gap-2">
              <input
                type="checkbox"
                name="none"
                checked={hasNone}
                onChange={(event) => setHasNone(event.target.checked)}
                className="size-[1.125rem] accent-accent"
              />
              No date yet
            </label>
            {fault?.field === 'interview' && (
              <p id="interview-fault" role="alert" className="w-full">
                {fault.message}
              </p>
            )}
          </div>
        </div>
        <Choice
          legend={isSoon ? 'How much time do you have?' : 'Minutes per evening'}
          name="minutes"
          options={
            isSoon
              ? offering(sittingsOffered, saved.sitting).map((value) => ({ value, label: inHours(value) }))
              : offering(minutesOffered, saved.evening).map((value) => ({ value, label: String(value) }))
          }
          chosen={minutes}
          choose={isSoon ? setSitting : setPerEvening}
        />
        <Choice
          legend="Level"
          name="level"
          options={depths.map((value) => ({ value, label: depthNames[value] }))}
          chosen={level}
          choose={setLevel}
        />
      </div>
      <p aria-live="polite" className="mt-1.5 -mb-4 min-h-6 text-sm">
        {preview && (
          <>
            {preview.isSitting ? sittingInWords : fitInWords(preview.leftOut)}{' '}
            {!preview.isSitting && <LinkToLeftOut leftOut={preview.leftOut} />}
          </>
        )}
      </p>
      {children}
      {/* Keeps its height, so that the buttons stay in place. */}
      <div className="min-h-[11.5rem]">{preview && <EveningPosts posts={preview.posts} interview={date} />}</div>
      <Actions>
        <MainButton type="submit" disabled={pending}>
          {isChange ? 'Change the plan' : isSoon ? 'Plan my time' : 'Plan my evenings'}
        </MainButton>
        {!isChange && (
          <Link href="/" className={buttonClass('plain')}>
            Skip
          </Link>
        )}
        <p role="alert" className="order-first w-full empty:sr-only">
          {fault?.field === 'form' && fault.message}
        </p>
      </Actions>
      {settled && !settled.isSitting && (
        <LeftOut leftOut={settled.leftOut} offer={offer} names={names} isLast={isSoon} />
      )}
      <EnterClicksMainButton />
    </form>
  );
}
