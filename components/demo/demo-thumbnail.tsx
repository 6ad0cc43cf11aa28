// The bars of a live demo's run in the gallery, small enough for a link. The link's own words name it.
import type { ReactNode } from 'react';
import { Bars } from '#components/story/marks.tsx';
import { thumbnailHeight, thumbnailOf } from '#lib/story/clock/thumbnail.ts';
import { pictureOf } from './picture-run.ts';

export function DemoThumbnail({ id }: { readonly id: string }): ReactNode {
  const { bars, labels } = thumbnailOf(pictureOf(id));
  return (
    <svg width="100%" height={thumbnailHeight} aria-hidden="true" className="block overflow-visible font-sans">
      <Bars bars={bars} />
      {labels.map(({ text, x, y, isHarm }) => (
        <text
          key={`${x} ${y}`}
          x={`${100 * x}%`}
          y={y}
          dx={3}
          dominantBaseline="central"
          className={`text-[min(10px,2.6vw)] ${isHarm ? 'fill-paper font-semibold' : 'fill-ink font-medium'}`}
        >
          {text}
        </text>
      ))}
    </svg>
  );
}
