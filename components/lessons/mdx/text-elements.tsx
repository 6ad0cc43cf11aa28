// The links, tables and code of lessons and of the manual.
import type { HTMLAttributes, TableHTMLAttributes, ThHTMLAttributes } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Code } from '#components/ui/inline-code.tsx';
import { CopyCode } from './copy-code.tsx';

function Table(props: TableHTMLAttributes<HTMLTableElement>) {
  return (
    // Focusable, so that a table wider than a phone can be scrolled from the keyboard.
    <div className="table-scroll" role="group" tabIndex={0} aria-label="Table">
      <table {...props} />
    </div>
  );
}

/** On a touch screen the button grows upwards, into the gap above the block, so it covers no code. */
function CodeBlock(props: HTMLAttributes<HTMLPreElement> & { 'data-language'?: string }) {
  return (
    <div data-code>
      <div className="flex h-7 items-end justify-between border-l-2 border-line pl-4 font-sans text-[0.8125rem]/7 print:hidden">
        <span className="text-muted">{props['data-language']}</span>
        <CopyCode className="flex min-w-16 items-end justify-end font-medium text-accent hover:underline noscript:hidden pointer-coarse:h-11" />
      </div>
      {/* Focusable, so that wide code can be scrolled from the keyboard. */}
      <pre translate="no" tabIndex={0} className="print:whitespace-pre-wrap" {...props} />
    </div>
  );
}

/** An empty corner of a table is no heading. */
function TableHead({ children, ...rest }: ThHTMLAttributes<HTMLTableCellElement>) {
  return children ? <th {...rest}>{children}</th> : <td />;
}

export const textElements = { a: Anchor, table: Table, pre: CodeBlock, th: TableHead, code: Code };
