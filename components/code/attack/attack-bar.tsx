// The button that starts and stops an attack, under one line that says how the attack goes or why it has no verdict.
import { type ReactNode, useEffect } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { keyOf } from '#components/ui/shortcut.ts';
import { listen } from '#lib/listen.ts';
import { violationsOf } from './findings.ts';
import type { AttackState } from './use-code-attack.ts';

const failureWords = {
  stopped: 'Stopped. There is no verdict.',
  'not-loaded': 'The interpreter did not load. Check your connection.',
  failed: 'The test could not run. There is no verdict.',
} as const;

function statusOf(state: AttackState | null): string {
  if (!state) return '';
  if (state.kind === 'running' && state.isSilent) return 'This is taking long. You can wait or stop.';
  if (state.kind === 'running') return state.progress ? 'Testing…' : 'Starting…';
  if (state.kind === 'rejected') return state.line === null ? state.words : `Line ${state.line}: ${state.words}`;
  if (state.kind !== 'checked') return failureWords[state.kind];
  const isOpen = violationsOf(state).length === 0 && state.findings.some(({ kind }) => kind === 'unknown');
  return isOpen ? 'No verdict: the search reached its limit. Try fewer commands, timers or retries.' : '';
}

type Props = {
  readonly state: AttackState | null;
  readonly onStart: () => void;
  readonly onStop: () => void;
  /** Replaces the status. */
  readonly notice?: string | null;
  /** More buttons. */
  readonly children?: ReactNode;
};

export function AttackBar({ state, onStart, onStop, notice, children }: Props): ReactNode {
  const isRunning = state?.kind === 'running';
  const hasFailed = state?.kind === 'not-loaded' || state?.kind === 'failed';
  useEffect(() => {
    function press(event: KeyboardEvent): void {
      if (keyOf(event) !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.repeat || isRunning) return;
      if (event.target instanceof Element && event.target.closest('a, dialog')) return;
      event.preventDefault();
      onStart();
    }
    return listen(window, 'keydown', press);
  }, [isRunning, onStart]);
  return (
    <div data-early-press="" className="contents">
      <Actions>
        <div className="flex min-h-6 min-w-0 basis-full items-center gap-3 sm:order-last sm:grow sm:basis-0">
          <p role="status" className={`min-w-0 ${state?.kind === 'rejected' ? 'font-medium text-wrong' : ''}`}>
            <InlineCode text={notice ?? statusOf(state)} />
          </p>
          {isRunning && (
            <progress
              aria-label="Progress"
              value={state.progress?.done ?? 0}
              className="h-1.5 max-w-80 min-w-0 flex-1 appearance-none bg-line [&::-moz-progress-bar]:bg-accent [&::-webkit-progress-bar]:bg-line [&::-webkit-progress-value]:bg-accent"
            />
          )}
        </div>
        {/* One button for both, so that it keeps the focus. */}
        <Button
          variant={isRunning ? 'quiet' : 'primary'}
          className={`${mainButtonClass} min-w-44`}
          // The second half of a double click must not stop what the first has started.
          onClick={({ detail }) => (isRunning ? detail > 1 || onStop() : onStart())}
        >
          {isRunning ? 'Stop' : hasFailed ? 'Try again' : 'Test it'} {!isRunning && <Kbd>ctrl enter</Kbd>}
        </Button>
        {children}
      </Actions>
    </div>
  );
}
