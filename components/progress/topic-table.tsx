// A row for each topic: what was recalled, answered and said aloud, with its age, and the expected recall as a bar and
// a number. On a phone a topic takes two lines above its bar. That layout is a grid, in which some browsers drop the
// table's roles, so they are set here.
import type { Count, TopicRow } from '#lib/plan/readiness.ts';

const table = { role: 'table' };
const group = { role: 'rowgroup' };
const row = { role: 'row' };
const columnHead = { role: 'columnheader' };
const rowHead = { role: 'rowheader' };
const cell = { role: 'cell' };

const lineClass = 'relative border-b max-md:grid max-md:grid-cols-3 max-md:gap-x-2';

export function TopicTable({
  rows,
  begins,
  expected,
}: {
  rows: readonly TopicRow[];
  /** When each topic begins, by its id: `tomorrow`. Shown until the learner has seen a card of the topic. */
  begins: Readonly<Record<string, string>>;
  expected: string;
}) {
  return (
    <table {...table} className="w-full text-left tabular-nums max-md:block">
      <thead
        {...group}
        className="text-sm text-muted max-md:sticky max-md:top-0 max-md:z-10 max-md:block max-md:bg-paper"
      >
        <tr {...row} className={`${lineClass} border-ink [&>th]:py-1.5 [&>th]:pr-4 [&>th]:font-normal`}>
          <th {...columnHead} scope="col" className="max-md:sr-only">
            Topic
          </th>
          <th {...columnHead} scope="col">
            Recalled
          </th>
          <th {...columnHead} scope="col">
            Answered
          </th>
          <th {...columnHead} scope="col">
            Said aloud
          </th>
          <th {...columnHead} scope="col" className="w-[32%] max-md:sr-only">
            {expected}
          </th>
        </tr>
      </thead>
      <tbody {...group} className="max-md:block">
        {rows.map((topic) => (
          <tr
            {...row}
            key={topic.id}
            className={`${lineClass} border-line max-md:py-2 md:h-[2.625rem] [&>td]:pr-4 max-md:[&>td]:pr-0`}
          >
            <th {...rowHead} scope="row" className="pr-4 font-serif text-lg font-[600] max-md:col-span-2">
              {topic.title}
            </th>
            <CountCell count={topic.recalled} />
            <CountCell count={topic.answered} />
            <CountCell count={topic.said} />
            <td
              {...cell}
              className="pr-0! max-md:col-start-3 max-md:row-start-1 max-md:self-center max-md:justify-self-end"
            >
              {topic.seen > 0 ? (
                <Expected share={topic.expected} />
              ) : (
                <span className="whitespace-nowrap text-muted">
                  {begins[topic.id] ? `starts ${begins[topic.id]}` : 'not seen yet'}
                </span>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function CountCell({ count: { count, of, age } }: { count: Count }) {
  return (
    <td {...cell} className="max-md:row-start-2 max-md:text-[0.9375rem]">
      {age !== null && (
        <>
          {count}/{of} <small className="text-[0.8125rem] whitespace-nowrap text-muted">{ageWords(age)}</small>
        </>
      )}
      {age === null && of > 0 && (
        <>
          <span aria-hidden="true" className="text-muted">
            –
          </span>
          <span className="sr-only">not yet</span>
        </>
      )}
    </td>
  );
}

function ageWords(days: number): string {
  if (days === 0) return 'today';
  return days === 1 ? '1 day' : `${days} days`;
}

function Expected({ share }: { share: number }) {
  const percent = Math.round(share * 100);
  return (
    <span className="flex items-center justify-end gap-4">
      <span
        aria-hidden="true"
        className="h-[3px] flex-1 bg-line max-md:absolute max-md:inset-x-0 max-md:-bottom-px max-md:h-0.5 max-md:bg-transparent"
      >
        <span className="block h-full bg-ink" style={{ width: `${percent}%` }} />
      </span>
      <span className="font-medium whitespace-nowrap md:w-12 md:text-right">{percent}%</span>
    </span>
  );
}
