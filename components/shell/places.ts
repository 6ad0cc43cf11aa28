// The places of the site, and the addresses that belong to each.
type Place = { readonly href: string; readonly name: string; readonly under: readonly string[] };

/** `icon` is a path in a square of 24. */
export const places: readonly (Place & { readonly icon: string })[] = [
  {
    href: '/lessons',
    name: 'Lessons',
    under: ['/cheat-sheet', '/sources'],
    icon: 'M12 6.5C10 5 7 4.5 3.5 5v13c3.5-.5 6.5 0 8.5 1.5 2-1.5 5-2 8.5-1.5V5C17 4.5 14 5 12 6.5v13',
  },
  { href: '/demos', name: 'Demos', under: ['/practice/code'], icon: 'M7.5 4.5v15l12-7.5z' },
  { href: '/review', name: 'Cards', under: [], icon: 'M3.5 9h17v11h-17zM6 6h12M8.5 3h7' },
  { href: '/quiz', name: 'Quiz', under: [], icon: 'M3.5 7l2 2 3.5-4M12.5 7h8M3.5 17l2 2 3.5-4M12.5 17h8' },
  { href: '/wizard', name: 'Wizard', under: [], icon: 'M12 21v-8L5 5m7 8l7-8M5 9.5V5h4.5M19 9.5V5h-4.5' },
  { href: '/practice', name: 'Practice', under: [], icon: 'M4 5h16v11.5h-9L7 20v-3.5H4zM8 9h8M8 12.5h5' },
];

/** These stand beside the places: home is the logo. */
const others: readonly Place[] = [
  { href: '/', name: 'Home', under: ['/plan', '/quiz/placement'] },
  { href: '/progress', name: 'Progress', under: [] },
];

/** A page's place. The longest matching address decides: /practice/code has puzzles, so it belongs to Demos. */
export function placeOf(path: string): string | null {
  const found = [...places, ...others].flatMap(({ href, under }) =>
    [href, ...under]
      .filter((one) => path === one || path.startsWith(`${one}/`))
      .map(({ length }) => ({ length, href })),
  );
  return found.sort((a, b) => b.length - a.length)[0]?.href ?? null;
}
