// The places of the site, and the addresses that belong to each.
type Place = {
  readonly href: string;
  readonly name: string;
  readonly under: readonly string[];
  /** A phone has room for five tabs, and has this place in its menu. */
  readonly isWide?: true;
};

export const places: readonly Place[] = [
  { href: '/', name: 'Home', under: ['/plan', '/progress', '/quiz/placement'] },
  { href: '/lessons', name: 'Lessons', under: ['/cheat-sheet', '/sources'] },
  { href: '/demos', name: 'Demos', under: [], isWide: true },
  { href: '/review', name: 'Cards', under: [] },
  { href: '/quiz', name: 'Quiz', under: [], isWide: true },
  { href: '/wizard', name: 'Wizard', under: [] },
  { href: '/practice', name: 'Practice', under: ['/demos/break', '/demos/fix'] },
];

/** A page's place. The longest matching address decides: /demos/break is a puzzle, so it belongs to Practice. */
export function placeOf(path: string): string | null {
  const found = places.flatMap(({ href, under }) =>
    [href, ...under]
      .filter((one) => path === one || path.startsWith(`${one}/`))
      .map(({ length }) => ({ length, href })),
  );
  return found.sort((a, b) => b.length - a.length)[0]?.href ?? null;
}
