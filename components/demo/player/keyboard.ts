// The keys of a player: arrows step, Home and End jump, space runs.
import type { KeyboardEvent } from 'react';
import { keyOf } from '#components/ui/shortcut.ts';
import type { DemoAction, DemoState } from './use-demo.ts';

/** The `onKeyDown` of the section around a player. Fields keep all their keys, and buttons and links their space. */
export function playerKeys(state: DemoState, send: (action: DemoAction) => void) {
  return (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const target = event.target as HTMLElement;
    if (target.closest('input, select, textarea')) return;
    const key = keyOf(event.nativeEvent);
    const action = actionFor(key, state);
    if (!action || (key === ' ' && target.closest('button, summary, a'))) return;
    event.preventDefault();
    send(action);
  };
}

function actionFor(key: string, { trace, running }: DemoState): DemoAction | null {
  switch (key) {
    case 'ArrowRight':
      return { do: 'step' };
    case 'ArrowLeft':
      return { do: 'back' };
    case 'Home':
      return { do: 'seek', to: 0 };
    case 'End':
      return { do: 'seek', to: trace.steps.length };
    case ' ':
      return { do: running ? 'pause' : 'run' };
    default:
      return null;
  }
}
