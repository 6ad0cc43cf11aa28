// The limits of an import, folded away until someone asks.

import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { maxMegabytes, maxReviews } from '#lib/cards/import.ts';
import { maxOwnCards, maxSide } from '#lib/cards/own-card.ts';
import { counted } from '#lib/in-words.ts';

const limits = {
  'Anki file': `${maxMegabytes.file} MB, ${counted(maxReviews, 'grade')}`,
  'Its cards, unpacked': `${maxMegabytes.collection} MB`,
  'CSV or TSV file': `${maxMegabytes.text} MB`,
  'Fencepost’s data file': `${maxMegabytes.data} MB, ${counted(maxReviews, 'grade')}`,
  'Your own cards': maxOwnCards.toLocaleString('en'),
  'One side of a card': counted(maxSide, 'character'),
  'Pictures and sounds': `${maxMegabytes.mediaFile} MB each, ${maxMegabytes.allMedia} MB in all`,
  'Memory to read a file': `${maxMegabytes.memory} MB`,
};

export function Limits(): ReactNode {
  return (
    <Fold heading="Limits" className="fold text-sm">
      <dl>
        {Object.entries(limits).map(([what, most]) => (
          <div key={what} className="flex justify-between gap-4 border-t border-line py-2">
            <dt className="text-muted">{what}</dt>
            <dd className="text-right">{most}</dd>
          </div>
        ))}
      </dl>
    </Fold>
  );
}
