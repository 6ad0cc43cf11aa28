// The one sentence under the picture of a run. Its edge has the colour of its client, or of the verdict.
import type { ComponentProps, ReactNode } from 'react';
import type { Tone } from '#lib/story/story.ts';
import { toneColour } from './marks.tsx';

export function RunSentence({
  tone,
  className = '',
  ...rest
}: ComponentProps<'p'> & { readonly tone: Tone }): ReactNode {
  return (
    <p
      data-said={typeof tone === 'string' ? tone : ''}
      {...rest}
      className={`content-center border-l-[3px] pl-2.5 font-serif text-base/[1.375rem] font-[620] @max-[21.5rem]:text-[0.9375rem] @min-[36rem]:text-lg/6 @min-[52rem]:text-[1.375rem]/7 ${className}`}
      style={{ borderColor: toneColour(tone) }}
    />
  );
}
