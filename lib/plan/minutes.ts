/** Minutes as the learner reads them: whole, and at least one. */
export const wholeMinutes = (minutes: number) => Math.max(1, Math.round(minutes));

export function minutesOf(steps: readonly { readonly minutes: number }[]): number {
  return steps.reduce((sum, { minutes }) => sum + minutes, 0);
}

/** `30 min`, `2 h`. */
export const inHours = (minutes: number): string =>
  minutes >= 60 && minutes % 30 === 0 ? `${minutes / 60} h` : `${minutes} min`;
