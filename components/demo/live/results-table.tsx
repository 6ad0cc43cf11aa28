// The results of the five locks so far. Every case has its line from the start, so nothing moves when one is filled.
import { memo, type ReactNode } from 'react';
import type { LiveControls, LiveSetting } from '#lib/demo/live/live-demo.ts';
import type { Results } from '#lib/demo/live/results.ts';
import { caseOf } from '#lib/demo/live/setting.ts';
import type { RowVerdict } from '#lib/story/clock/rows.ts';

type Props = { readonly controls: LiveControls; readonly results: Results; readonly setting: LiveSetting };

const toneClasses = { broken: 'font-semibold text-broken', held: 'text-held', strong: '' } as const;

function Cell({ result }: { readonly result: RowVerdict | undefined }): ReactNode {
  if (result) return <td className={toneClasses[result.tone]}>{result.text}</td>;
  return (
    <td aria-label="no result yet" className="text-muted">
      ?
    </td>
  );
}

export const ResultsTable = memo(function ResultsTable({ controls, results, setting }: Props): ReactNode {
  const { rows = [], buttons, switches } = controls;
  const current = caseOf(controls, setting.presses[0]?.id ?? '', setting.on);
  return (
    <table
      aria-label="Results so far"
      className="w-full table-fixed text-center text-xs/[1.375rem] tracking-tight whitespace-nowrap @max-[21.5rem]:text-[0.625rem] @min-[52rem]:text-sm/[1.375rem] @min-[52rem]:tracking-normal"
    >
      <thead>
        <tr>
          <th scope="col" className="w-[20%] text-left font-semibold">
            Results
          </th>
          {rows.map(({ id, name, shortName = name }) => (
            <th key={id} scope="col" className="font-medium">
              {shortName}
            </th>
          ))}
        </tr>
      </thead>
      {buttons.map(({ id, name }) => (
        <tbody key={id} className="border-t border-line">
          {[[], switches.map((one) => one.id)].map((on) => {
            const key = caseOf(controls, id, on);
            return (
              <tr key={key} aria-current={key === current} className="aria-[current=true]:bg-raised">
                <th scope="row" className="relative text-left font-medium">
                  <span className={on.length > 0 ? 'sr-only' : undefined}>{name}</span>
                  {on.length > 0 && <span className="font-normal text-muted"> with tokens</span>}
                </th>
                {rows.map((row, at) => (
                  <Cell key={row.id} result={results[key]?.[at]} />
                ))}
              </tr>
            );
          })}
        </tbody>
      ))}
    </table>
  );
});
