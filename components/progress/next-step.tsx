// The one thing to do next, with its reason and its button.
import Link from 'next/link';
import { buttonClass } from '#components/ui/button.tsx';
import type { Suggestion } from '#lib/plan/readiness.ts';

export function NextStep({ next: { what, why, action, minutes, href } }: { next: Suggestion }) {
  return (
    <>
      <p className="text-[1.0625rem] text-pretty text-muted md:text-lg">
        <b className="font-medium text-ink">Next: {what}.</b> {why}
      </p>
      <Link href={href} className={`${buttonClass('primary')} mt-6 max-md:min-h-13 max-md:w-full`}>
        {action}, {minutes} min
      </Link>
    </>
  );
}
