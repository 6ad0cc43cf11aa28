// The sources at the end of a page.
import { Fold } from '#components/ui/fold.tsx';
import { sourceByKey } from '#content/sources.ts';
import { SourceList } from './cite.tsx';

export function SourcesSection({ cites }: { cites: readonly string[] }) {
  return (
    <Fold heading={<h2 id="sources">Sources</h2>} note={cites.length}>
      <SourceList sources={cites.flatMap((key) => sourceByKey(key) ?? [])} />
    </Fold>
  );
}
