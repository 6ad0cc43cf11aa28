// The cost of a repair, and the verdict of the search.

import { propertyById, verdictWords } from '#lib/lock/index.ts';
import { type Cost, finishes, type Judged } from '#lib/puzzles/repair-judgement.ts';

export function CostTable({ cost, best, own }: { cost: Cost | null; best: number; own: number | null }) {
  const lines: readonly (readonly [string, number | undefined])[] = [
    ['Messages in a run without faults', cost?.messages],
    ['Time until all clients finish (ms)', cost?.quietMs],
    ['Time until the next client finishes if A crashes (ms)', cost?.deadMs],
  ];
  return (
    <section aria-label="Cost" className="min-w-0">
      <h2 className="mb-1 font-semibold">What it costs</h2>
      <table className="w-full text-[0.9375rem]">
        <tbody>
          {lines.map(([name, value]) => (
            <tr key={name} className="border-t border-line">
              <th scope="row" className="py-1.5 pr-4 text-left font-normal text-muted">
                {name}
              </th>
              <td className="py-1.5 text-right tabular-nums">{value ?? '–'}</td>
            </tr>
          ))}
          <tr className="border-y border-ink">
            <th scope="row" className="py-1.5 pr-4 text-left font-semibold">
              Total
            </th>
            <td className="py-1.5 text-right font-semibold tabular-nums">{cost?.total ?? '–'}</td>
          </tr>
        </tbody>
      </table>
      <p className="mt-2 text-sm text-muted tabular-nums">
        The cheapest repair costs {best}.{own === null ? '' : ` Your best so far: ${own}.`}
      </p>
    </section>
  );
}

export function Verdict({
  judged,
  cost,
  best,
  fromLink,
}: {
  judged: Judged;
  cost: Cost | null;
  best: number;
  /** The settings came with the address, so the repair does not count as the learner's. */
  fromLink: boolean;
}) {
  if (judged.kind === 'refused') return <p>These settings cannot be combined: {judged.why}.</p>;
  if (judged.kind === 'fails') {
    const { promise, verdict } = judged;
    return (
      <>
        <p>
          Not yet. <q>{propertyById(promise)?.title}</q>{' '}
          {promise === finishes ? verdictWords(verdict, 'sometimes') : ''}
        </p>
        {verdict.kind === 'violated' && promise !== finishes && (
          <>
            <p className="font-medium text-broken">{verdict.words}</p>
            <p>{verdictWords(verdict, 'always')} Choose “Show how it breaks” to watch it.</p>
          </>
        )}
        {verdict.kind === 'unknown' && <p>{verdictWords(verdict, 'always')}</p>}
      </>
    );
  }
  const over = cost === null ? 0 : cost.total - best;
  return (
    <>
      {judged.promises.map(({ promise, verdict }) => (
        <p key={promise}>
          <q>{propertyById(promise)?.title}</q>{' '}
          <span className="font-medium text-held">
            {verdictWords(verdict, promise === finishes ? 'sometimes' : 'always')}
          </span>
        </p>
      ))}
      <p className="mt-1">
        Fixed, at a cost of {cost?.total}.{' '}
        {over <= 0 ? 'That is the cheapest repair.' : `Another repair costs ${over} less.`}
      </p>
      {fromLink && (
        <p className="mt-1">
          These settings came from a link, so the repair does not count as your win. Change a setting yourself and
          search again.
        </p>
      )}
    </>
  );
}
