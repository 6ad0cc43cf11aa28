// The table of locks on the cheat sheet: what tokens a lock gives out, when it ends, and what one client pause does to
// an update, without and with a store that checks tokens. The engine answers with about forty small searches, during
// the build.
import { answer, backends, cells, type MatrixFault, matrixRows, optionsFor, USUAL } from '#lib/lock/index.ts';

type LockLine = {
  readonly title: string;
  readonly token: string;
  readonly ends: string;
  readonly pause: string;
  readonly fenced: string;
};

const shownFault: MatrixFault = 'client pause';

const tokens = { none: 'none', unordered: 'no order', rising: 'rises' } as const;
const ends = { lease: 'its lease', session: 'its session', transaction: 'its transaction' } as const;

/**
 * The sheet must fit its printed pages. So it has no special setups, and nothing that is not used to protect an update.
 */
const leftOut: readonly string[] = ['semaphore', 'visibility-timeout'];

export function lockLines(): readonly LockLine[] {
  const rows = matrixRows().filter(
    ({ row, lock }) => [lock, `${lock}-outside`].includes(row) && !leftOut.includes(lock),
  );
  return rows.map((row) => {
    const backend = backends[row.lock];
    if (!backend) throw new Error(`the matrix has a row for '${row.lock}', and there is no such lock`);
    const updateAfterPause = (fenced: boolean) => {
      const cell = cells().find(
        ({ property, trouble, ...cell }) =>
          cell.row === row.row && property === 'no-lost-update' && trouble === shownFault && cell.fenced === fenced,
      );
      const found = cell && answer(cell);
      if (!found || found.kind === 'refused') return '–';
      return found.verdict.kind === 'violated' ? 'lost' : found.verdict.kind === 'holds' ? 'kept' : 'not known';
    };
    const options = optionsFor({ ...USUAL, lock: row.lock, ...row.differs }, backend);
    const counter = backend.ownCounter?.(options) ?? null;
    return {
      title: row.title,
      token:
        backend.locks === false ? '–' : counter ? counter.replace(/^an? /, 'own ') : tokens[backend.tokens(options)],
      ends:
        backend.locks === false
          ? 'no lock'
          : backend.expires(options)
            ? ends[backend.endsWith?.(options) ?? 'lease']
            : backend.endsWith
              ? ends[backend.endsWith(options)]
              : 'nothing',
      pause: updateAfterPause(false),
      fenced: updateAfterPause(true),
    };
  });
}
