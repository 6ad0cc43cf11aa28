// A released address. Its puzzles are in the one list.
import { permanentRedirect } from 'next/navigation';
import { puzzleListHref } from '#lib/puzzles/listed.ts';

export default function FormerListPage(): never {
  permanentRedirect(puzzleListHref);
}
