'use client';
// Draws each evening as a post whose height is its minutes: cards are hollow, lessons grey, answers solid. A missed
// evening is a gap. Touch, the mouse and the arrow keys select an evening and show what it is for.
import { useState } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import {
  doneInWords,
  drawnPosts,
  eveningsOf,
  fenceOf,
  type Post,
  postsInWords,
  purposeOf,
  shortDate,
} from '#lib/plan/posts.ts';

/** From top to bottom, as in a post. */
const legend = [
  ['cards', 'border-[1.5px] border-read'],
  ['lesson', 'bg-read'],
  ['practice', 'bg-ink'],
] as const;

function Key({ name, look }: { name: string; look: string }) {
  return (
    <span className="inline-flex items-center gap-1.5">
      <span className={`size-2.5 ${look}`} />
      {name}
    </span>
  );
}

function Part({ minutes, className }: { minutes: number; className: string }) {
  if (minutes === 0) return null;
  return <span className={`block ${className}`} style={{ height: `calc(${minutes} * var(--minute))` }} />;
}

export function EveningPosts({
  posts,
  startedOn,
  interview,
  change = false,
}: {
  posts: readonly Post[];
  /** The first day of the plan. A preview has none, and shows only its own posts. */
  startedOn?: string;
  interview: string;
  /** Whether the date links to the page that changes it. */
  change?: boolean;
}) {
  const [selected, setSelected] = useState<number | null>(null);
  const fence = startedOn ? fenceOf(posts, startedOn, interview) : posts;
  const { drawn, areWeeks } = drawnPosts(fence);
  const highest = Math.max(...drawn.map(({ cards, lesson, answer }) => cards + lesson + answer), 1);
  const shown = selected === null ? null : drawn[Math.min(selected, drawn.length - 1)];
  const words = (post: Post) => {
    const date = `${areWeeks ? 'Week of ' : ''}${shortDate(post.date)}`;
    if (post.state === 'missed') return `${date}: missed`;
    return `${date}${post.state === 'done' ? ', done' : ''}: ${purposeOf(post)}`;
  };
  const done = fence.filter(({ state }) => state === 'done').length;
  const left = fence.filter(({ state }) => state === 'coming').length;
  return (
    <section aria-labelledby="evenings" className="mt-10">
      <div className="flex justify-between gap-4 text-sm text-muted">
        <h2 id="evenings" className="font-medium text-ink">
          {startedOn && left < fence.length ? doneInWords(done, left, startedOn, interview) : eveningsOf(fence.length)}
        </h2>
        <p>
          Interview,{' '}
          {change ? (
            <Anchor href="/plan" className="text-muted hover:text-ink">
              {shortDate(interview)}
            </Anchor>
          ) : (
            shortDate(interview)
          )}
        </p>
      </div>
      <div className="relative mt-2 has-[:focus-visible]:outline-2 has-[:focus-visible]:outline-offset-4 has-[:focus-visible]:outline-accent">
        <div
          aria-hidden="true"
          className="flex items-end justify-between gap-px border-b border-muted"
          style={{ '--minute': `${78 / highest}px` } as React.CSSProperties}
        >
          {drawn.map((post, at) => (
            <span
              key={post.date}
              className={`flex w-2.5 min-w-0 flex-col gap-px sm:w-3.5 ${selected === null || selected === at ? '' : 'opacity-45'}`}
            >
              {post.state === 'done' ? (
                <>
                  <span className="self-center text-xs font-[600] text-held">✓</span>
                  <Part minutes={post.cards + post.lesson + post.answer} className="bg-held" />
                </>
              ) : (
                <>
                  <Part minutes={post.cards} className="border-[1.5px] border-read" />
                  <Part minutes={post.lesson} className="bg-read" />
                  <Part minutes={post.answer} className="bg-ink" />
                </>
              )}
            </span>
          ))}
          <span className="h-[6.5rem] w-[3px] shrink-0 bg-ink" />
        </div>
        <input
          type="range"
          min={0}
          max={drawn.length - 1}
          value={selected ?? 0}
          aria-label={postsInWords(fence)}
          aria-valuetext={words(drawn[Math.min(selected ?? 0, drawn.length - 1)]!)}
          onChange={(event) => setSelected(Number(event.target.value))}
          onFocus={() => setSelected((at) => at ?? 0)}
          onBlur={() => setSelected(null)}
          onPointerMove={(event) => {
            const { left, width } = event.currentTarget.getBoundingClientRect();
            const at = Math.round(((event.clientX - left) / width) * drawn.length - 0.25);
            setSelected(Math.min(drawn.length - 1, Math.max(0, at)));
          }}
          onPointerLeave={() => setSelected(null)}
          className="absolute inset-0 size-full cursor-default opacity-0"
        />
      </div>
      <p aria-hidden="true" className="mt-1.5 flex min-h-6 flex-wrap gap-x-5 text-[0.8125rem] text-muted">
        {shown ? words(shown) : legend.map(([name, look]) => <Key key={name} name={name} look={look} />)}
        {!shown && areWeeks && 'Each bar is a week.'}
      </p>
    </section>
  );
}
