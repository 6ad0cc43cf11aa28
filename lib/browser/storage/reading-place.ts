// Keeps the reader's place in a lesson, so that an evening that was interrupted continues there.
const key = 'fencepost-reading-place';

/** The last heading above the middle of the screen. */
function headingHere(): string | null {
  const headings = [...document.querySelectorAll<HTMLElement>('.prose h2[id]')];
  return headings.findLast((heading) => heading.getBoundingClientRect().top < window.innerHeight / 2)?.id ?? null;
}

let saved = '';

export function keepPlace(page: string): void {
  const place = JSON.stringify({ page, heading: headingHere() });
  if (place === saved) return;
  saved = place;
  try {
    localStorage.setItem(key, place);
  } catch {
    // Storage may be full or forbidden. Then the lesson opens at its top.
  }
}

export function goToPlace(page: string): void {
  try {
    const place = JSON.parse(localStorage.getItem(key) ?? 'null') as { page: string; heading: string | null } | null;
    if (place?.page === page && place.heading) document.getElementById(place.heading)?.scrollIntoView();
  } catch {
    // The same.
  }
}
