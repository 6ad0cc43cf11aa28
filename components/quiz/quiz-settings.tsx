'use client';
// The folded settings of a quiz: what it asks, how many questions, the level and the clock. A plain form
// that leads to a new round. Below it, one drill or history can be picked.
import { type ReactNode, useEffect } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { depths } from '#lib/cards/card.ts';
import { depthNames } from '#lib/cards/depth.ts';
import { counts, ownLessons, type RoundAddress, type RoundKind, roundKinds } from '#lib/quiz/address.ts';

type Entry = { readonly id: string; readonly title: string; readonly href: string };

type Props = {
  /** The round on the screen. The form starts with its settings. */
  readonly round: RoundAddress;
  readonly drills: readonly Entry[];
  readonly histories: readonly Entry[];
};

const kindWords: Readonly<Record<RoundKind, readonly [name: string, about: string]>> = {
  all: ['Everything', 'all three, mixed'],
  questions: ['Questions', 'earlier days’ mistakes first'],
  drills: ['Do the maths', 'new numbers each time'],
  histories: ['Check a run', 'find where a lock fails'],
};

const row = 'flex flex-wrap items-center gap-x-5 border-b border-line';
const option = 'flex min-h-11 items-center gap-2';
const rowName = 'float-left flex min-h-11 w-20 shrink-0 items-center text-muted';
const box = 'size-4 shrink-0 accent-accent';

export function QuizSettings({ round, drills, histories }: Props): ReactNode {
  // Saved links name a drill in their anchor, such as `/drills#hot-row`, which the server never sees.
  useEffect(() => {
    const linked = drills.find(({ id }) => location.hash === `#${id}`);
    if (linked) location.replace(linked.href);
  }, [drills]);
  const { kind = 'questions' } = round;
  // A new round stays on the chapter that was chosen above the question.
  const of = round.of === 'all' ? round.of : round.of?.length === 1 ? round.of[0] : ownLessons;
  const size = counts.find((count) => count >= round.count);
  return (
    <Fold heading={<span className="text-sm text-muted">Quiz settings</span>} note={null}>
      <form action="/quiz" method="get" className="text-[0.9375rem]">
        <fieldset aria-label="What to ask" className="grid border-b border-line pb-1 sm:grid-cols-2">
          {roundKinds.map((one) => (
            <label key={one} className={option}>
              <input type="radio" name="kind" value={one} defaultChecked={one === kind} className={box} />
              <span className="font-medium">{kindWords[one][0]}</span>{' '}
              <span className="text-sm text-muted">{kindWords[one][1]}</span>
            </label>
          ))}
        </fieldset>
        <input type="hidden" name="of" value={of} />
        <fieldset className={row}>
          <legend className={rowName}>How many</legend>
          {counts.map((count) => (
            <label key={count} className={option}>
              <input type="radio" name="n" value={count} defaultChecked={count === size} className={box} />
              {count}
            </label>
          ))}
        </fieldset>
        <fieldset className={row}>
          <legend className={rowName}>Level</legend>
          {depths.map((depth) => (
            <label key={depth} className={option}>
              <input type="radio" name="depth" value={depth} defaultChecked={depth === round.depth} className={box} />
              {depthNames[depth]}
            </label>
          ))}
        </fieldset>
        <label className={option}>
          <input type="checkbox" name="clock" value="on" defaultChecked={round.clock} className={box} />
          With a clock <span className="text-sm text-muted">90 s a question, 150 s if long</span>
        </label>
        <label className={option}>
          <input type="checkbox" name="sure" value="on" defaultChecked={round.sure} className={box} />
          Ask “How sure are you?” with each question
        </label>
        <Button type="submit" className="mt-2">
          Start a new round
        </Button>
      </form>
      <p className="mt-4 text-sm text-muted">Share this page’s link to give a friend the same questions.</p>
      <div className="text-[0.9375rem]">
        <Links heading="Pick one calculation" entries={drills} />
        <Links heading="Pick one log" entries={histories} />
      </div>
    </Fold>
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
