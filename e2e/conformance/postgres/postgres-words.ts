// The state of a PostgreSQL connection in a few words, such as 'waits', 'COMMIT', 'n=1' or '23505'.
import type { Answered } from './postgres-simulated.ts';

export function inWords(state: 'idle' | 'waits' | Answered): string {
  if (typeof state === 'string') return state;
  return state.code ?? state.results.map(resultInWords).join(', ');
}

function resultInWords({ rows, value }: Answered['results'][number]): string {
  if (typeof value === 'string' && value === value.toUpperCase()) return value;
  if (typeof value !== 'object') return JSON.stringify(value);
  const row = value as { readonly n: number; readonly version: number } | null;
  if (row) return `n=${row.n}${row.version > 0 ? ` v${row.version}` : ''}`;
  return rows === 1 ? '1 row' : '0 rows';
}
