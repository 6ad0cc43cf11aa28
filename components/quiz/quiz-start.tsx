'use client';
// Settings of a quiz round: what it asks, how many questions, the level and the clock. A plain form that leads to the
// address of the round, so it needs no script. Below it, one drill or history can be picked.
import { type ReactNode, useEffect } from 'react';
import { DepthChoice } from '#components/plan/depth.tsx';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { counts, type RoundKind, roundKinds } from '#lib/quiz/address.ts';

type Entry = { readonly id: string; readonly title: string; readonly href: string };

type Props = {
  readonly hasRead: boolean;
  /** The questions come from these. */
  readonly lessons: readonly Entry[];
  readonly kind: RoundKind;
  readonly drills: readonly Entry[];
  readonly histories: readonly Entry[];
};

const kindWords: Readonly<Record<RoundKind, readonly [name: string, about: string]>> = {
  all: ['Everything', 'mixed, as in an interview'],
  questions: ['Questions', 'from the lessons'],
  drills: ['Numeric drills', 'new numbers each time'],
  histories: ['Histories', 'is this run safe?'],
};

const row = 'flex flex-wrap items-center gap-x-5 border-b border-line';
const option = 'flex min-h-11 items-center gap-2';
const box = 'size-4 shrink-0 accent-accent';

export function QuizStart({ hasRead, lessons, kind, drills, histories }: Props): ReactNode {
  // Saved links name a drill in their anchor, such as `/drills#hot-row`, which the server never sees.
  useEffect(() => {
    const linked = drills.find(({ id }) => location.hash === `#${id}`);
    if (linked) location.replace(linked.href);
  }, [drills]);
  return (
    <>
      <p className="mt-4 font-serif text-lg leading-snug">
        {hasRead
          ? `You have read ${lessons.length === 1 ? 'one lesson' : `${lessons.length} lessons`}. The questions come from what you have read.`
          : 'You have not read a lesson yet, so the questions come from the first lessons.'}
      </p>
      <form action="/quiz" method="get" className="mt-2 text-[0.9375rem]">
        <fieldset aria-label="What to ask" className="grid border-b border-line pb-1 sm:grid-cols-2">
          {roundKinds.map((one) => (
            <label key={one} className={option}>
              <input type="radio" name="kind" value={one} defaultChecked={one === kind} className={box} />
              <span className="font-medium">{kindWords[one][0]}</span>{' '}
              <span className="text-sm text-muted">{kindWords[one][1]}</span>
            </label>
          ))}
          <p className="pb-1 text-sm text-muted sm:col-span-2">
            If those lessons have no drill or history, you get them from the whole course.
          </p>
        </fieldset>
        <fieldset className={row}>
          <legend className="float-left flex min-h-11 w-20 items-center text-muted">How many</legend>
          {counts.map((count) => (
            <label key={count} className={option}>
              <input type="radio" name="n" value={count} defaultChecked={count === 10} className={box} />
              {count}
            </label>
          ))}
        </fieldset>
        <div className="border-b border-line [&_legend]:mr-0 [&_legend]:w-20">
          <DepthChoice />
        </div>
        <label className={option}>
          <input type="checkbox" name="clock" value="on" className={box} />
          With a clock <span className="text-sm text-muted">90 s a question, 150 s if long</span>
        </label>
        <Actions>
          <Button type="submit" variant="primary" className={`${mainButtonClass} sm:min-w-44`}>
            Start
          </Button>
        </Actions>
      </form>
      <div className="text-[0.9375rem] max-sm:-mt-6">
        <Links heading="Lessons in this quiz" entries={lessons} />
        <Links heading="Pick one drill" entries={drills} />
        <Links heading="Pick one history" entries={histories} />
      </div>
    </>
  );
}

function Links({ heading, entries }: { heading: string; entries: readonly Entry[] }): ReactNode {
  return (
    <Fold heading={heading} note={entries.length}>
      <ul className="gap-x-6 pb-3 sm:columns-2">
        {entries.map(({ id, title, href }) => (
          <li key={id} className="break-inside-avoid">
            <a href={href} className="flex min-h-11 items-center py-1">
              {title}
            </a>
          </li>
        ))}
      </ul>
    </Fold>
  );
}
