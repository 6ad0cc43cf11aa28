// Asks for the date of the interview, the minutes for an evening and the level. Shown after the first demo, and to
// change them later.
import type { Metadata } from 'next';
import { Setup } from './setup.tsx';

export const metadata: Metadata = {
  title: 'Your plan',
  description: 'Enter your interview date to get a study plan for each evening.',
};
export const dynamic = 'force-dynamic';

export default function PlanPage() {
  return (
    <article className="page page-wide">
      <Setup />
    </article>
  );
}
