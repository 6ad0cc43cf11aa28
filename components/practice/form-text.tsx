import type { ReactNode } from 'react';

/** A sentence of the general form, whose square brackets say what to fill in. `isBoxed` draws boxes in their place. */
export function FormText({ text, isBoxed = false }: { text: string; isBoxed?: boolean }): ReactNode {
  return text.split(/\[(.+?)\]/).map((part, at) => {
    if (at % 2 === 0) return <span key={at}>{part}</span>;
    return (
      <span key={at} className={isBoxed ? 'template-blank' : 'text-muted'}>
        {isBoxed && <span className="sr-only">blank: </span>}
        {isBoxed ? part : `[${part}]`}
      </span>
    );
  });
}
