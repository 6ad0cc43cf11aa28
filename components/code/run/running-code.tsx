// The code during a run. Each client's shape stands on its line, and the box scrolls to the sentence's subject.
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { ClientShape, ClientSign, ink, soft } from '#components/story/shapes.tsx';
import type { Cursor, Frame } from '#lib/code/question.ts';
import { type LineMark, Listing, listingClass } from '../listing/listing.tsx';
import { ScrollBox, scrollToLines } from '../listing/scroll-box.tsx';
import type { Lines } from '../listing/tokens.ts';

type Props = { readonly lines: Lines; readonly frame: Pick<Frame, 'words' | 'cursors'> | undefined };

function placeOf({ state, line }: Cursor): string {
  if (line === null) return state === 'running' ? 'idle' : state;
  return state === 'running' ? `line ${line}` : `${state}, line ${line}`;
}

function markOf(here: readonly Cursor[]): LineMark | null {
  const [first] = here;
  if (!first) return null;
  const bands = here.map(
    ({ hue }, at) => `${soft(hue)} ${(100 * at) / here.length}% ${(100 * (at + 1)) / here.length}%`,
  );
  return {
    words: here.map(({ who, state }) => `${who} ${state}`).join(', '),
    style: { background: `linear-gradient(${bands.join()})`, boxShadow: `inset 3px 0 ${ink(first.hue)}` },
    sign: (
      <span className="flex -space-x-1">
        {here.map(({ who, hue }) => (
          <ClientShape key={who} hue={hue} />
        ))}
      </span>
    ),
  };
}

export function RunningCode({ lines, frame }: Props): ReactNode {
  const cursors = frame?.cursors ?? [];
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (!frame || !box.current) return;
    const isNamed = ({ who }: Cursor): number => Number(frame.words.match(/\b[A-D]\b/)?.[0] === who);
    const places = frame.cursors.toSorted((one, two) => isNamed(two) - isNamed(one)).flatMap(({ line }) => line ?? []);
    scrollToLines(box.current, places);
  }, [frame]);
  return (
    <div className="flex min-w-0 flex-col">
      <ul aria-label="Clients" className="grid auto-cols-fr grid-flow-col gap-x-2 py-1 text-xs text-muted sm:text-sm">
        {cursors.map((cursor) => (
          <li key={cursor.who} className="flex min-w-0 items-center gap-1.5">
            <ClientSign hue={cursor.hue} id={cursor.who} /> <span className="truncate">{placeOf(cursor)}</span>
          </li>
        ))}
      </ul>
      <ScrollBox
        ref={box}
        aria-label="Code"
        className={`${listingClass} grow border-y border-line py-1 max-lg:h-0 sm:max-lg:min-h-72 lg:max-h-[max(20rem,100svh-17rem)]`}
      >
        <Listing lines={lines} markOf={(line) => markOf(cursors.filter((cursor) => cursor.line === line))} />
      </ScrollBox>
    </div>
  );
}
