import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { CheatSheet } from '../../cheat-sheet/sheet.tsx';

export const metadata: Metadata = {
  title: 'Cheat sheet',
  robots: { index: false },
};

/** The service worker shows this page for /cheat-sheet when the server does not answer. */
export default function OfflineCheatSheetPage(): ReactNode {
  return (
    <CheatSheet>
      <p className="mb-5 text-muted print:hidden">Your own answers need a connection.</p>
    </CheatSheet>
  );
}
