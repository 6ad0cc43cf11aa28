// A short list of things to do, each as a row with its reason.
import type { ReactNode } from 'react';
import { linkTo } from '#components/lessons/mark/next-task.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import type { NextStep } from '#lib/progress/continuations.ts';

export function LinkRows({ label, links }: { readonly label: string; readonly links: readonly NextStep[] }): ReactNode {
  return (
    <ul aria-label={label} className="self-start border-t border-line">
      {links.map(({ href, action, why }) => {
        const Link = linkTo(href) === 'a' ? 'a' : HoverPrefetchLink;
        return (
          <li key={href}>
            <Link href={href} data-leads="" className="list-row group sm:min-h-15.5">
              <span>
                <b className="font-[600] text-accent group-hover:underline sm:text-base">{action}</b>{' '}
                <small className="text-muted sm:text-sm!">{why}</small>
              </span>
            </Link>
          </li>
        );
      })}
    </ul>
  );
}
