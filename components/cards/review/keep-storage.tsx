// After a review, asks the browser to keep the site's storage. In Safari the learner has to help, and is told so once.
import { type ReactNode, useEffect, useState } from 'react';
import { useOutboxState } from '#components/sync/use-save.ts';
import { worksOffline } from '#lib/browser/offline/register.ts';
import { askToPersist, noteSuggested, placeToSuggest } from '#lib/browser/storage/persist.ts';

/** Only for the browser: mount it after the learner has done something. */
export function KeepStorage(): ReactNode {
  const [place] = useState(placeToSuggest);
  // An installed site has a storage of its own, so work that waits here would stay behind.
  const isShown = useOutboxState().trouble === null && place !== null;
  useEffect(askToPersist, []);
  useEffect(() => {
    if (isShown) noteSuggested();
  }, [isShown]);
  if (!isShown) return null;
  return (
    <p className="mt-6 text-sm text-muted">
      After a week without a visit, Safari can delete your {worksOffline() && 'offline cards and '}unsent grades. To
      prevent that, choose Share, then “Add to {place}”, and continue there.
    </p>
  );
}
