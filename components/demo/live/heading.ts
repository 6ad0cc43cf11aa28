// The line above a live demo, which says what to do next. Only a safe design is said to hold.
import type { LiveControls } from '#lib/demo/live/live-demo.ts';
import type { Live, LiveCause, LiveNotice } from './use-live.ts';

const notices: Record<LiveNotice, string> = {
  loading: 'Loading…',
  searching: 'Searching for a harmful moment…',
  failed: 'It did not load. Reload the page.',
  'bad link': 'The run in this link cannot be read.',
  'not copied': 'The link is in the address bar.',
};

const whilePlaying: Partial<Record<LiveCause, string>> = {
  switch: 'The same fault, another design',
  try: 'Your choice meets a fault',
  link: 'The run from your link',
  violated: 'The search found this run',
};

export function headingOf({ goal, safeWith }: LiveControls, { run, cause, notice, clock, protection }: Live): string {
  if (notice) return notices[notice];
  if (cause === 'holds') return 'The search finds no harm in these faults.';
  if (cause === 'unknown') return 'The search could not decide.';
  if (run.setting.presses.length === 0) return goal;
  if (clock.now < run.timeline.end) return whilePlaying[cause] ?? goal;
  // On a phone the chosen answer is out of sight, so the verdict says whose it is.
  if (cause === 'try' && run.outcome === 'harmed') return 'Your choice broke. Which switch helps?';
  if (run.outcome === 'harmed') return 'Broken. Which switch prevents it?';
  if (!protection) return goal;
  const isSafe = safeWith.every((id) => run.setting.on.includes(id));
  if (!isSafe) return 'That helped. Can you still break it?';
  if (cause === 'try') return 'Your choice holds. Now switch it off.';
  return cause === 'switch' ? 'Cured. This design holds.' : 'It holds. Now take its protection away.';
}
