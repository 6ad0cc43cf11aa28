// Chooses the parts of the path that fit until the interview, and their order.
import { forecast, type Outlook, type PlanForecast } from './forecast.ts';
import { type Task, tasksOf } from './tasks.ts';
import { type PlanCard, type PlanPart, type Progress, ranks } from './types.ts';

export type PathChoice = { readonly evenings: PlanForecast['evenings']; readonly left: readonly PlanPart[] };

/** The parts up to this rank come before all others, unless they would be done this many evenings early anyway. */
const margins = [
  { rank: ranks.often, evenings: 2 },
  { rank: ranks.essential, evenings: 1 },
];

const firstUpTo = (parts: readonly PlanPart[], rank: number): readonly PlanPart[] =>
  parts.toSorted((one, two) => Number(one.rank > rank) - Number(two.rank > rank));

/** The most parts that fit, the most important first. `first` are new cards that come before the path. */
export function choosePath(
  outlook: Outlook,
  { parts, questions, puzzles }: Progress,
  first: readonly PlanCard[],
): PathChoice {
  const cards: PlanPart = { rank: ranks.kept, kind: 'reading', lesson: '', passages: [], cards: first };
  const tasksFor = (chosen: readonly PlanPart[]): readonly Task[] => tasksOf([cards, ...chosen], questions, puzzles[0]);
  let inOrder = parts;
  if (outlook.settings.interview === null)
    return { evenings: forecast(outlook, tasksFor(parts), true).evenings, left: [] };

  // A missed evening should cost what matters least.
  for (const { rank, evenings } of margins) {
    const upToLast = inOrder.slice(0, inOrder.findLastIndex((part) => part.rank <= rank) + 1);
    const { fits, spareEvenings } = forecast(outlook, tasksFor(upToLast), true);
    if (!fits || spareEvenings < evenings) inOrder = firstUpTo(inOrder, rank);
  }
  const byRank = parts.toSorted((one, two) => one.rank - two.rank);
  const attempt = (count: number, mayRepeat: boolean): PlanForecast => {
    const chosen = new Set(byRank.slice(0, count));
    return forecast(outlook, tasksFor(inOrder.filter((part) => chosen.has(part))), mayRepeat);
  };
  const often = byRank.filter(({ rank }) => rank <= ranks.often).length;
  const mayRepeat = attempt(often, true).fits;
  let count = mayRepeat ? often : 0;
  let tooMany = parts.length + 1;
  while (tooMany - count > 1) {
    const middle = Math.ceil((count + tooMany) / 2);
    if (attempt(middle, mayRepeat).fits) count = middle;
    else tooMany = middle;
  }
  // Where not even the next part fits whole, its beginning is better than an empty evening.
  return { evenings: attempt(Math.max(count, 1), mayRepeat).evenings, left: byRank.slice(count) };
}
