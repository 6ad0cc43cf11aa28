// Keeps the reader's place in a lesson, so that an evening that was interrupted continues there.
import { readLocal, readText, writeText } from './local-store.ts';

const key = 'fencepost-reading-place';

/** The last heading above the middle of the screen. */
function headingHere(): string | null {
  const headings = [...document.querySelectorAll<HTMLElement>('.prose h2[id]')];
  const shown = headings.filter((heading) => heading.offsetParent !== null);
  return shown.findLast((heading) => heading.getBoundingClientRect().top < window.innerHeight / 2)?.id ?? null;
}

export function keepPlace(page: string): void {
  const place = JSON.stringify({ page, heading: headingHere() });
  if (place !== readText(key)) writeText(key, place);
}

export function goToPlace(page: string): void {
  const place = readLocal(key) as { page: string; heading: string | null } | null;
  if (place?.page === page && place.heading) document.getElementById(place.heading)?.scrollIntoView();
}
