// One bar for the cards of each day, under its number.
import type { ReactNode } from 'react';

type Props = { readonly counts: readonly number[]; readonly tallestRem: number; readonly className: string };

/** With more bars, a phone has room for only the highest number. */
const maxNumbered = 7;

export function Bars({ counts, tallestRem, className }: Props): ReactNode {
  const maxCount = Math.max(...counts);
  const hasRoom = (at: number): boolean => counts.length <= maxNumbered || at === counts.indexOf(maxCount);
  return (
    <div className={`flex items-end border-b border-ink ${className}`}>
      {counts.map((count, ahead) => (
        <div key={ahead} className="flex min-w-0 flex-1 flex-col items-center whitespace-nowrap">
          {count > 0 && <span className={hasRoom(ahead) ? '' : 'max-sm:hidden'}>{count}</span>}
          {count === 0 && counts.length <= maxNumbered && <span className="text-muted">0</span>}
          <div
            className={`w-full max-w-10 rounded-t-[3px] forced-color-adjust-none ${ahead === 0 ? 'bg-ink' : 'bg-read'}`}
            style={{ height: `${(count / maxCount) * tallestRem}rem` }}
          />
        </div>
      ))}
    </div>
  );
}
