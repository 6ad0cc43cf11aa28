// The five places of the site, and the addresses that belong to each.
type Place = { readonly href: string; readonly name: string; readonly under: readonly string[] };

export const places: readonly Place[] = [
  { href: '/', name: 'Home', under: ['/plan', '/progress', '/quiz/placement'] },
  { href: '/lessons', name: 'Lessons', under: ['/demos', '/cheat-sheet', '/sources'] },
  { href: '/review', name: 'Cards', under: ['/quiz'] },
  { href: '/wizard', name: 'Wizard', under: [] },
  { href: '/practice', name: 'Practice', under: ['/demos/break', '/demos/fix'] },
];

/** A page's place. The longest matching address decides: /demos/break is a puzzle, other demos belong to lessons. */
export function placeOf(path: string): string | null {
  const found = places.flatMap(({ href, under }) =>
    [href, ...under]
      .filter((one) => path === one || path.startsWith(`${one}/`))
      .map(({ length }) => ({ length, href })),
  );
  return found.sort((a, b) => b.length - a.length)[0]?.href ?? null;
}
