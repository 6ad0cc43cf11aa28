// How often the learner was right, by how sure they were. Each prediction or quiz answer is a mark, oldest first: a
// filled square was right, a crossed one was wrong.
import { advice, type Calibrated, rowWords } from '#lib/quiz/calibration.ts';
import { surenessWords } from '#lib/quiz/sureness.ts';

export function Calibration({ rows }: { rows: readonly Calibrated[] }) {
  return (
    <div>
      <p className="max-w-[42rem] font-serif text-xl leading-snug">{advice(rows)}</p>
      <table className="mt-5 w-full max-w-[42rem] text-left">
        <caption className="sr-only">How often you were right, by how sure you were</caption>
        <thead>
          <tr className="border-b border-ink text-sm text-muted">
            <th scope="col" className="py-1.5 pr-6 font-normal">
              You said
            </th>
            <th scope="col" className="py-1.5 pr-6 font-normal">
              You were
            </th>
            <th scope="col" className="py-1.5 font-normal">
              Oldest first
            </th>
          </tr>
        </thead>
        <tbody>
          {[...rows].reverse().map((row) => (
            <tr key={row.sureness} className="border-b border-line align-baseline">
              <th scope="row" className="py-3 pr-6 font-[560] whitespace-nowrap">
                {surenessWords[row.sureness]}
              </th>
              <td className="py-3 pr-6 whitespace-nowrap tabular-nums">{rowWords(row)}</td>
              <td className="w-full py-3">
                <Marks answers={row.came} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p aria-hidden="true" className="mt-2 flex flex-wrap gap-x-5 text-sm text-muted">
        <span className="inline-flex items-center gap-1.5">
          <Mark isRight /> right
        </span>
        <span className="inline-flex items-center gap-1.5">
          <Mark isRight={false} /> wrong
        </span>
      </p>
    </div>
  );
}

function Marks({ answers }: { answers: readonly boolean[] }) {
  if (answers.length === 0) return null;
  const label = answers.map((isRight) => (isRight ? 'right' : 'wrong')).join(', ');
  return (
    <span role="img" aria-label={label} className="flex flex-wrap gap-1">
      {answers.map((isRight, at) => (
        <Mark key={at} isRight={isRight} />
      ))}
    </span>
  );
}

function Mark({ isRight }: { isRight: boolean }) {
  return (
    <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" className="shrink-0">
      {isRight ? (
        <rect x="1" y="1" width="12" height="12" fill="var(--right)" />
      ) : (
        <path
          d="M1.75 1.75h10.5v10.5h-10.5zM1.75 12.25l10.5-10.5"
          fill="none"
          stroke="var(--wrong)"
          strokeWidth="1.5"
        />
      )}
    </svg>
  );
}
