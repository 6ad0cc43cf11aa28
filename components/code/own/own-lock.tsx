'use client';
// The learner's own lock, attacked with all usual faults.
import { type ReactNode, useMemo, useState } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Heading, Screen } from '#components/ui/screen.tsx';
import { ownLockId } from '#lib/practice/code/result.ts';
import type { ViolatedFinding } from '../attack/findings.ts';
import { useCodeAttack } from '../attack/use-code-attack.ts';
import { ContextHelp } from '../editor/context-help.tsx';
import { useCodeMirror } from '../editor/use-codemirror.ts';
import { useSource } from '../editor/use-source.ts';
import { Workbench } from '../editor/workbench.tsx';
import { plainLines } from '../listing/tokens.ts';
import { RunScreen } from '../run/run-screen.tsx';
import { FindingsScreen } from './findings-screen.tsx';

type Stage = { readonly name: 'edit' | 'findings' } | { readonly name: 'run'; readonly violation: ViolatedFinding };

const opening: Stage = { name: 'edit' };

export function OwnLock({ starter }: { starter: string }): ReactNode {
  const [stage, setStage] = useState(opening);
  const source = useSource(ownLockId, [starter]);
  const attack = useCodeAttack();
  const state = attack.stateOf(source.text);
  const colouredLines = useCodeMirror()?.colouredLines ?? plainLines;
  const isRun = stage.name === 'run';
  const lines = useMemo(() => (isRun ? colouredLines(source.text.trimEnd()) : []), [isRun, colouredLines, source.text]);
  const showFindings = (): void => setStage({ name: 'findings' });

  function screen(): ReactNode {
    if (state?.kind === 'checked' && stage.name === 'run')
      return (
        <RunScreen violation={stage.violation} lines={lines} leave={{ label: 'Findings', onClick: showFindings }} />
      );
    if (state?.kind === 'checked' && stage.name === 'findings') {
      const onRun = (violation: ViolatedFinding): void => setStage({ name: 'run', violation });
      return <FindingsScreen outcome={state} onRun={onRun} onEdit={() => setStage({ name: 'edit' })} />;
    }
    const onAttack = (): void => attack.start(source.text, ({ kind }) => kind === 'checked' && showFindings());
    return (
      <>
        <Heading isLong isOpening={stage === opening}>
          Check your own lock
        </Heading>
        <p className="mt-2 text-muted max-sm:text-sm">
          JavaScript or TypeScript. It runs in your browser, and your draft is saved with your progress.
        </p>
        <Workbench source={source} attack={attack} onAttack={onAttack} aside={<ContextHelp />}>
          {state?.kind === 'checked' && (
            <Button variant="plain" onClick={showFindings}>
              See the findings
            </Button>
          )}
        </Workbench>
      </>
    );
  }

  return (
    <article className="page page-wide">
      <EnterClicksMainButton />
      <Screen key={stage.name}>
        <p className="-mt-3 mb-1 text-sm">
          <Anchor href="/practice/puzzles" className="text-muted hover:text-ink">
            Puzzles
          </Anchor>
        </p>
        {screen()}
      </Screen>
    </article>
  );
}
