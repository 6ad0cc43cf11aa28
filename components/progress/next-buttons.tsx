// What to continue, above the list of chapters. Both buttons have fixed places, since Lessons fetches their words.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import type { CourseMarks } from '#lib/plan/progress/marks.ts';

export function NextButtons({ next, mistakes }: Pick<CourseMarks, 'next' | 'mistakes'>): ReactNode {
  return (
    <p className="grid w-full grid-cols-2 gap-2.5 *:h-11 *:px-1.5 *:text-center *:leading-none sm:w-96">
      <Anchor href={next.href} className={buttonClass('primary')}>
        <span key={next.action}>{next.action}</span>
      </Anchor>
      {mistakes > 0 && (
        <Anchor href="/review?state=missed" className={buttonClass()}>
          {mistakes === 1 ? 'Study 1 mistake' : `Study ${mistakes} mistakes`}
        </Anchor>
      )}
    </p>
  );
}
