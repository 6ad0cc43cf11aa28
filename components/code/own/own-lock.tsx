'use client';
// The learner's own lock, attacked with all usual faults.
import { type ReactNode, useMemo, useState } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, Heading, MainButton, Screen } from '#components/ui/screen.tsx';
import type { Checked, CheckOutcome, ViolatedFinding } from '#lib/code/question.ts';
import { ownLockId } from '#lib/practice/code/result.ts';
import { AttackBar } from '../attack/attack-bar.tsx';
import { type AttackState, useCodeAttack } from '../attack/use-code-attack.ts';
import { OwnLockHelp } from '../editor/context-help.tsx';
import { useCodeMirror } from '../editor/use-codemirror.ts';
import { useSource } from '../editor/use-source.ts';
import { Workbench } from '../editor/workbench.tsx';
import { plainLines } from '../listing/tokens.ts';
import { RunScreen } from '../run/run-screen.tsx';
import { FindingsScreen } from './findings-screen.tsx';
import { needsScreen, ObstaclesScreen } from './obstacles-screen.tsx';

/** The editor stays until there is something to show. `meanwhile` is shown instead, if the attack has begun here. */
type Stage =
  | { readonly name: 'edit' }
  | { readonly name: 'findings'; readonly meanwhile?: Checked }
  | { readonly name: 'run'; readonly violation: ViolatedFinding };

const opening: Stage = { name: 'edit' };
const nothingYet: Checked = { kind: 'checked', findings: [], bounds: [], warnings: [], isPartial: true };

function outcomeIn(state: AttackState | null, meanwhile?: Checked): CheckOutcome | undefined {
  if (state?.kind === 'running' || state?.kind === 'stopped') return state.found ?? meanwhile;
  return state?.kind === 'checked' || (state?.kind === 'rejected' && needsScreen(state)) ? state : undefined;
}

export function OwnLock({ starter }: { starter: string }): ReactNode {
  const [stage, setStage] = useState(opening);
  const [chosen, setChosen] = useState<string>();
  const source = useSource(ownLockId, [starter]);
  const attack = useCodeAttack();
  const state = attack.stateOf(source.text);
  const outcome = outcomeIn(state, stage.name === 'findings' ? stage.meanwhile : undefined);
  const shown = outcome ? stage.name : 'edit';
  const colouredLines = useCodeMirror()?.colouredLines ?? plainLines;
  const isRun = shown === 'run';
  const lines = useMemo(() => (isRun ? colouredLines(source.text.trimEnd()) : []), [isRun, colouredLines, source.text]);
  const showFindings = (): void => setStage({ name: 'findings' });
  const edit = (): void => setStage({ name: 'edit' });

  /** A chosen entry point stays while the learner mends the code, but not for code that lacks it or cannot run. */
  function start(entry = chosen?.match(/[\w$]+/g)?.every((name) => source.text.includes(name)) ? chosen : undefined) {
    setChosen(entry);
    setStage({ name: 'findings', meanwhile: shown === 'edit' ? undefined : nothingYet });
    attack.start(source.text, ({ kind }) => kind === 'rejected' && setChosen(undefined), entry);
  }

  function bar(): ReactNode {
    const wrapper = outcome?.kind === 'rejected' && outcome.wrapper;
    const editButton = (
      <Button variant="plain" onClick={edit}>
        Edit the code
      </Button>
    );
    if (state?.kind === 'running' || state?.kind === 'stopped')
      return (
        <AttackBar state={state} onStart={() => start()} onStop={attack.stop}>
          {editButton}
        </AttackBar>
      );
    function addWrapper(): void {
      source.type(`${source.text.trimEnd()}\n\n${wrapper}`);
      edit();
    }
    return (
      <Actions>
        <MainButton onClick={wrapper ? addWrapper : edit}>{wrapper ? 'Add the wrapper' : 'Edit the code'}</MainButton>
        {wrapper && editButton}
      </Actions>
    );
  }

  function screen(): ReactNode {
    if (outcome && stage.name === 'run')
      return (
        <RunScreen violation={stage.violation} lines={lines} leave={{ label: 'Findings', onClick: showFindings }} />
      );
    if (outcome && stage.name === 'findings') {
      const onRun = (violation: ViolatedFinding): void => setStage({ name: 'run', violation });
      return (
        <div className="flex max-w-[46rem] grow flex-col">
          {outcome.kind === 'rejected' ? (
            <ObstaclesScreen rejected={outcome} onEntry={start} />
          ) : (
            <FindingsScreen outcome={outcome} isSearching={state?.kind === 'running'} onRun={onRun} onEntry={start} />
          )}
          {bar()}
        </div>
      );
    }
    return (
      <>
        <Heading isLong isOpening={stage === opening}>
          Check your own lock
        </Heading>
        <p className="mt-2 text-muted max-sm:text-sm">
          Paste your Redis lock’s own module, in JavaScript or TypeScript. It runs in your browser, and your draft is
          saved with your progress.
        </p>
        <Workbench source={source} attack={attack} onAttack={() => start()} aside={<OwnLockHelp />}>
          {outcome && (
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
      <Screen key={shown}>
        <p className="-mt-3 mb-1 text-sm">
          <Anchor href="/demos/puzzles" className="text-muted hover:text-ink">
            Puzzles
          </Anchor>
        </p>
        {screen()}
      </Screen>
    </article>
  );
}
