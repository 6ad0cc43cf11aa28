// Code with line numbers. A long line wraps, so that a phone never scrolls sideways.
import type { CSSProperties, ReactNode } from 'react';
import type { LineSpan } from '#lib/code/statements.ts';
import { type CodeToken, type Lines, textOf } from './tokens.ts';

/** On a phone the code takes the margins too, so that 44 characters fit. */
export const listingClass = 'font-mono text-[0.8125rem]/5 tracking-[-0.02em] max-sm:-mx-4.5 sm:text-sm/6';

type LineProps = {
  readonly number: number;
  readonly tokens: readonly CodeToken[];
  /** Takes the place of the number. */
  readonly sign?: ReactNode;
};

function Line({ number, tokens, sign }: LineProps): ReactNode {
  const hanging = `${Math.min(textOf(tokens).search(/\S|$/), 12) + 2}ch`;
  return (
    <>
      <span className="flex w-10 shrink-0 items-center justify-end self-stretch pr-2 text-xs text-muted select-none">
        {sign ?? number}{' '}
      </span>
      <code
        translate="no"
        className="min-w-0 flex-1 text-[1em] whitespace-pre-wrap wrap-anywhere"
        style={{ paddingLeft: hanging, textIndent: `-${hanging}` }}
      >
        {tokens.map(({ text, colour }, at) => (
          <span key={at} style={colour ? { color: colour } : undefined}>
            {text}
          </span>
        ))}
      </code>
    </>
  );
}

export function Excerpt({ lines, span: [first, last] }: { lines: Lines; span: LineSpan }): ReactNode {
  return lines.slice(first - 1, last).map((tokens, at) => (
    <span key={at} className="flex">
      <Line number={first + at} tokens={tokens} />
    </span>
  ));
}

/** `words` tell a screen reader what the look means. */
export type LineMark = {
  readonly words: string;
  readonly className?: string;
  readonly style?: CSSProperties;
  readonly sign?: ReactNode;
};

export function Listing({ lines, markOf }: { lines: Lines; markOf: (line: number) => LineMark | null }): ReactNode {
  return (
    <ol>
      {lines.map((tokens, at) => {
        const mark = markOf(at + 1);
        return (
          <li
            key={at}
            data-line={at + 1}
            data-marked={mark?.words}
            className={`relative flex min-h-[1lh] ${mark?.className ?? ''}`}
            style={mark?.style}
          >
            <Line number={at + 1} tokens={tokens} sign={mark?.sign} />
            {mark && <span className="sr-only">({mark.words})</span>}
          </li>
        );
      })}
    </ol>
  );
}
