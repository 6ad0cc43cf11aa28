// The line above a live demo.
import { comparedHeading } from '#lib/demo/live/compared-heading.ts';
import type { LiveControls } from '#lib/demo/live/live-demo.ts';
import type { Live, LiveCause, LiveNotice } from './use-live.ts';

const notices: Record<LiveNotice, string> = {
  loading: 'Loading…',
  searching: 'Searching for a harmful moment…',
  failed: 'It did not load. Reload the page.',
  'bad link': 'The demo in this link cannot be read.',
};

const whilePlaying: Partial<Record<LiveCause, string>> = {
  switch: 'The same fault, another design',
  try: 'Your choice meets a fault',
  link: 'The demo from your link',
  violated: 'The search found this failure',
};

export function headingOf({ goal, rows, buttons }: LiveControls, { run, cause, notice, verdict, clock }: Live): string {
  if (notice) return notices[notice];
  if (cause === 'holds') return 'The search finds no harm in these faults.';
  if (cause === 'unknown') return 'The search could not decide.';
  const press = run.setting.presses.at(-1);
  if (!press) return goal;
  const fault = `${buttons.find(({ id }) => id === press.id)?.event} at ${press.at / 1000} s.`;
  if (rows) return clock.now < run.timeline.end ? fault : comparedHeading(run);
  return verdict?.heading ?? whilePlaying[cause] ?? fault;
}
