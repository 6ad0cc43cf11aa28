// The editor with its Attack button, for an exercise and for the learner's own lock.
import type { ReactNode } from 'react';
import { numberText } from '#components/ui/figures.ts';
import { maxSourceLength } from '#lib/code/question.ts';
import { AttackBar } from '../attack/attack-bar.tsx';
import type { LiveAttack } from '../attack/use-attack.ts';
import { CodeEditor } from './code-editor.tsx';
import type { Source } from './use-source.ts';

type Props = {
  readonly source: Source;
  readonly original?: string;
  readonly attack: LiveAttack;
  readonly onAttack: () => void;
  /** Beside the editor, or above it on a phone. */
  readonly aside: ReactNode;
  /** More buttons. */
  readonly children?: ReactNode;
};

const tooLong = `This code is not saved: it has over ${numberText(maxSourceLength)} characters.`;

export function Workbench({ source, original, attack, onAttack, aside, children }: Props): ReactNode {
  const state = attack.stateOf(source.text);
  function type(text: string): void {
    attack.stop();
    source.type(text);
  }
  return (
    <>
      <div className="mt-3 grid gap-x-12 gap-y-3 lg:grid-cols-[20rem_1fr]">
        <div className="min-w-0">{aside}</div>
        <div className="min-w-0">
          <CodeEditor
            source={source.text}
            original={original}
            onChange={type}
            faultLine={state?.kind === 'rejected' ? state.line : null}
          />
        </div>
      </div>
      <AttackBar
        state={state}
        notice={source.text.length > maxSourceLength ? tooLong : null}
        onStart={onAttack}
        onStop={attack.stop}
      >
        {children}
      </AttackBar>
    </>
  );
}
