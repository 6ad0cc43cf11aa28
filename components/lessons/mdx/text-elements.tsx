// The links, tables and code of lessons and of the manual.
import { Children, type HTMLAttributes, isValidElement, type ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Code } from '#components/ui/inline-code.tsx';
import { TextTable } from '#components/ui/text-table.tsx';
import { CopyCode } from './copy-code.tsx';

type Parent = { readonly children?: ReactNode };

/** The contents of each element, without the line breaks between them. */
const contentsOf = (nodes: ReactNode): readonly ReactNode[] =>
  Children.toArray(nodes)
    .filter(isValidElement<Parent>)
    .map(({ props }) => props.children);

function Table({ children }: Parent): ReactNode {
  const [heads = [], ...rows] = contentsOf(children).flatMap(contentsOf).map(contentsOf);
  return <TextTable heads={heads} rows={rows} />;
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

export const textElements = { a: Anchor, table: Table, pre: CodeBlock, code: Code };
