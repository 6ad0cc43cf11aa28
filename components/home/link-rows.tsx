import type { ReactNode } from 'react';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import type { NextStep } from '#lib/plan/progress/next-steps.ts';

export function LinkRows({ label, links }: { readonly label: string; readonly links: readonly NextStep[] }): ReactNode {
  return (
    <ul aria-label={label} className="self-start border-t border-ink">
      {links.map(({ href, action, why }) => (
        <li key={href} className="border-b border-line">
          <HoverPrefetchLink href={href} className="group block py-2.5 no-underline">
            <span className="font-[560] group-hover:underline">{action}</span>
            <span className="block text-[0.9375rem] text-muted">{why}</span>
          </HoverPrefetchLink>
        </li>
      ))}
    </ul>
  );
}
