// The links, tables and code of lessons and of the manual.
import type { HTMLAttributes, TableHTMLAttributes, ThHTMLAttributes } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Code } from '#components/ui/inline-code.tsx';

function Table(props: TableHTMLAttributes<HTMLTableElement>) {
  return (
    // Focusable, so that a table wider than a phone can be scrolled from the keyboard.
    <div className="table-scroll" role="group" tabIndex={0} aria-label="Table">
      <table {...props} />
    </div>
  );
}

/** Focusable, so that wide code can be scrolled from the keyboard. */
function CodeBlock(props: HTMLAttributes<HTMLPreElement>) {
  return <pre tabIndex={0} {...props} />;
}

/** An empty corner of a table is no heading. */
function TableHead({ children, ...rest }: ThHTMLAttributes<HTMLTableCellElement>) {
  return children ? <th {...rest}>{children}</th> : <td />;
}

export const textElements = { a: Anchor, table: Table, pre: CodeBlock, th: TableHead, code: Code };
