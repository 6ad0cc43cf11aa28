// The line above a live demo.
import { comparedHeading } from '#lib/demo/live/compared-heading.ts';
import type { LiveControls } from '#lib/demo/live/live-demo.ts';
import type { Live, LiveCause, LiveNotice } from './use-live.ts';

const notices: Record<LiveNotice, string> = {
  loading: 'Loading…',
  searching: 'Searching for a harmful moment…',
  failed: 'It did not load. Reload the page.',
  'bad link': 'The run in this link cannot be read.',
};

const whilePlaying: Partial<Record<LiveCause, string>> = {
  switch: 'The same fault, another design',
  try: 'Your choice meets a fault',
  link: 'The run from your link',
  violated: 'The search found this run',
};

/** What comes before any other heading: a notice, or why the last press was moved. */
function noticeOf({ run, notice, moved, clock }: Live): string | undefined {
  if (notice) return notices[notice];
  return clock.now < run.timeline.end ? moved : undefined;
}

export function headingOf({ goal, rows }: LiveControls, live: Live): string {
  const { run, cause, verdict, clock } = live;
  const notice = noticeOf(live);
  if (notice) return notice;
  if (cause === 'holds') return 'The search finds no harm in these faults.';
  if (cause === 'unknown') return 'The search could not decide.';
  if (run.setting.presses.length === 0) return goal;
  if (rows) return clock.now < run.timeline.end ? goal : comparedHeading(run);
  return verdict?.heading ?? whilePlaying[cause] ?? goal;
}
