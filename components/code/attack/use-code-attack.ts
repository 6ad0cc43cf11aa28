// The latest attack of a page. It names its source, so that a screen never shows a verdict for other code.
import { useEffect, useState } from 'react';
import type { AttackProgress, Checked, CheckOutcome, Goal } from '#lib/code/question.ts';
import { type AttackFailure, makeAttacker } from './attacker.ts';

/** `progress` is null while the interpreter loads. `found` has the verdicts so far. */
export type AttackState =
  | {
      readonly kind: 'running';
      readonly progress: AttackProgress | null;
      readonly found?: Checked;
      readonly isSilent?: true;
    }
  | { readonly kind: 'stopped'; readonly found?: Checked }
  | AttackFailure
  | CheckOutcome;

export type LiveAttack = {
  /** Null unless the latest attack was on this source. */
  readonly stateOf: (source: string) => AttackState | null;
  readonly start: (source: string, onOutcome?: (outcome: CheckOutcome) => void, entry?: string) => void;
  readonly stop: () => void;
};

export function useCodeAttack(goals?: readonly Goal[]): LiveAttack {
  const [attacker] = useState(makeAttacker);
  const [latest, setLatest] = useState<{ readonly source: string; readonly state: AttackState } | null>(null);
  useEffect(() => {
    attacker.prepare();
    return attacker.close;
  }, [attacker]);

  return {
    stateOf: (source) => (latest?.source === source ? latest.state : null),
    start(source, onOutcome, entry) {
      let found: Checked | undefined;
      const show = (state: AttackState): void => setLatest({ source, state });
      show({ kind: 'running', progress: null });
      void attacker.start(
        { source, goals, entry },
        {
          onProgress(progress) {
            found = progress.found ?? found;
            show({ kind: 'running', progress, found });
          },
          onSilence: () =>
            setLatest((last) =>
              last?.state.kind === 'running' ? { ...last, state: { ...last.state, isSilent: true } } : last,
            ),
          onEnd(result) {
            show(result);
            if (result.kind === 'checked' || result.kind === 'rejected') onOutcome?.(result);
          },
        },
      );
    },
    stop() {
      attacker.stop();
      setLatest((last) =>
        last?.state.kind === 'running' ? { ...last, state: { kind: 'stopped', found: last.state.found } } : last,
      );
    },
  };
}
