// What a design costs beside the cheapest repair, each measure in its own unit. Their total only ranks the repairs.
import type { ReactNode } from 'react';
import type { Cost } from '#lib/puzzles/repair-judgement.ts';

const measures: readonly (readonly [name: string, amountOf: (cost: Cost) => string])[] = [
  ['Messages', ({ messages }) => `${messages}`],
  ['Time without faults', ({ quietSeconds }) => `${quietSeconds} s`],
  ['Time if A crashes', ({ deadSeconds }) => `${deadSeconds} s`],
];

/** `own` is the total of the learner's best repair. `best` would give the repair away, so it is null before a try. */
type Props = { readonly cost: Cost | null; readonly best: Cost | null; readonly own: number | null };

export function RepairCost({ cost, best, own }: Props): ReactNode {
  return (
    <section aria-label="Cost" className="mt-3 max-w-[26rem] text-sm text-muted tabular-nums">
      <table className="w-full text-right">
        <thead>
          <tr className="text-ink *:py-1 *:font-semibold">
            <th className="text-left">Cost</th>
            <th>Yours</th>
            {best && <th>Cheapest repair</th>}
          </tr>
        </thead>
        <tbody>
          {measures.map(([name, amountOf]) => (
            <tr key={name} className="border-t border-line *:py-1">
              <th scope="row" className="text-left font-normal">
                {name}
              </th>
              <td>{cost ? amountOf(cost) : 'unknown'}</td>
              {best && <td>{amountOf(best)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      {best && own !== null && (
        <p className="mt-1">
          You have found {own <= best.total ? 'the cheapest repair' : 'a repair, but not the cheapest'}.
        </p>
      )}
    </section>
  );
}
