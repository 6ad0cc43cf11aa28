import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';

/** More would push the button below them off a laptop's screen. */
const maxUnfolded = 3;

/** `rows` are list items. One row more takes no more room than a fold. */
export function FoldedList({ rows }: { readonly rows: readonly ReactNode[] }): ReactNode {
  if (rows.length <= maxUnfolded + 1) return <ul>{rows}</ul>;
  return (
    <>
      <ul>{rows.slice(0, maxUnfolded)}</ul>
      <Fold heading={`${rows.length - maxUnfolded} more`} className="fold mt-0 border-0 text-[0.9375rem] text-muted">
        <ul>{rows.slice(maxUnfolded)}</ul>
      </Fold>
    </>
  );
}
