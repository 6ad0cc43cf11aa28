// A newcomer's first minute: a race, a lock, a lock that ends too early, and a fencing token. Then three recall cards
// to keep, and the date of the interview. The server computes the runs, so that the page needs no engine.
import type { ComponentProps } from 'react';
import { storyOf } from '#lib/demo/story.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { FirstSteps } from './first-steps.tsx';

export function FirstMinute({
  scenarios,
  ...keeping
}: Omit<ComponentProps<typeof FirstSteps>, 'stories'> & {
  /** The run of each step. */
  scenarios: readonly Scenario[];
}) {
  return <FirstSteps {...keeping} stories={scenarios.map(storyOf)} />;
}
