import { dayName } from '#lib/day.ts';

/** `today`, `tomorrow`, `on Thursday`, `on 15 October`. */
export function onDay(date: string, today: string): string {
  const name = dayName(date, today);
  return /^to/.test(name) ? name : `on ${name}`;
}
