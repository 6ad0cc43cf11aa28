'use client';
// A layer of a picture that the browser slides from one tick of the clock to the next.
import { type ReactNode, useLayoutEffect, useRef } from 'react';

/** The present moment moves on by this share of the width, within `ms`. */
export type Glide = { readonly by: number; readonly ms: number };

type SlidingProps = {
  glide: Glide | undefined;
  children: ReactNode;
  from: number;
  isBackwards?: boolean;
  className?: string;
};

const movedBy = (share: number): string => `translateX(${100 * share}%)`;

export function Sliding({ from, glide, isBackwards = false, className = '', children }: SlidingProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!glide) return;
    const transform = [from, isBackwards ? from - glide.by : from + glide.by].map(movedBy);
    const animation = element.current?.animate({ transform }, { duration: glide.ms, fill: 'forwards' });
    return () => animation?.cancel();
  }, [from, glide, isBackwards]);
  return (
    <div ref={element} className={`absolute inset-0 ${className}`} style={{ transform: movedBy(from) }}>
      {children}
    </div>
  );
}
