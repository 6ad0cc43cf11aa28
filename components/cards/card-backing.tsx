// The lines under an answer: its sources, a run, and what it is often confused with.
import { Fragment } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Backing } from '#lib/cards/backing.ts';

export function CardBacking({ sources, confused, run }: Backing) {
  return (
    <>
      {sources.length > 0 && (
        <p className="mt-2 text-sm text-muted">
          {sources.length === 1 ? 'Source: ' : 'Sources: '}
          <Links links={sources} />
        </p>
      )}
      {run && (
        <p className="mt-1 text-sm text-muted">
          Related demo: <Links links={[run]} />
        </p>
      )}
      {confused.length > 0 && (
        <p className="mt-1 text-sm text-muted">
          Often confused with: <Links links={confused} />
        </p>
      )}
    </>
  );
}

function Links({ links }: { links: Backing['sources'] }) {
  return links.map(({ words, href }, at) => (
    <Fragment key={words}>
      {at > 0 && '; '}
      <Anchor href={href} className="text-muted hover:text-ink">
        <InlineCode text={words} />
      </Anchor>
    </Fragment>
  ));
}
