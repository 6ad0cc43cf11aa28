// What can be typed into a card.

import { Fragment, type ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';

const examples: Readonly<Record<string, string>> = {
  Bold: '**lease**',
  Code: '`SET key NX`',
  'Code block': '```\nSET key NX\n```',
  Formula: '\\(O(\\log n)\\)',
  'Formula, own line': '\\[\\frac{n}{2}\\]',
  Gap: '{{c1::lease}}',
  'Gap with a hint': '{{c2::30::seconds}}',
};

export function SyntaxHelp(): ReactNode {
  return (
    <Fold heading="Markdown, formulas and gaps" className="fold mt-2! text-sm">
      <dl className="grid grid-cols-[auto_1fr] gap-x-6 gap-y-1">
        {Object.entries(examples).map(([name, typed]) => (
          <Fragment key={name}>
            <dt className="text-muted">{name}</dt>
            <dd translate="no" className="font-mono whitespace-pre [font-variant-ligatures:none]">
              {typed}
            </dd>
          </Fragment>
        ))}
      </dl>
      <p className="mt-2">Each gap number makes one card. You can paste a picture. Ctrl+Enter saves.</p>
    </Fold>
  );
}
