// The words beside a chapter's post: what it needs next, as a link if that can be done today.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { doneStatus, type MarkedChapter } from '#lib/progress/marks.ts';

/** The router would show its copy of an earlier round of the quiz. */
export const linkTo = (href: string): 'a' | typeof Anchor => (href.startsWith('/quiz') ? 'a' : Anchor);

type Props = Pick<MarkedChapter, 'status' | 'href'> & { readonly title: string };

export function NextTask({ status, href, title }: Props): ReactNode {
  if (!href)
    return <span className={status === doneStatus ? 'font-[600] text-(--right)' : 'text-muted'}>{status}</span>;
  const Link = linkTo(href);
  return (
    <Link
      href={href}
      aria-label={`${status}: ${title}`}
      className="inline-flex min-h-11 items-center font-medium no-underline hover:underline"
    >
      {status}
    </Link>
  );
}
