import type { ReactNode } from 'react';
import type { Figure as Shown } from '#lib/diagram/diagram.ts';
import { Picture } from './picture.tsx';

export function Figure({ figure }: { figure: Shown }): ReactNode {
  return (
    <figure className="my-6 max-w-[26rem] break-inside-avoid">
      <Picture drawing={figure} />
      <figcaption className="mt-2 font-sans text-sm text-muted">{figure.caption}</figcaption>
    </figure>
  );
}
