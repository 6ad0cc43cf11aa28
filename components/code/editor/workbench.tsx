// The editor with its Attack button, for an exercise and for the learner's own lock.
import type { ReactNode } from 'react';
import { OtherDrafts } from '#components/sync/other-drafts.tsx';
import { maxSourceLength } from '#lib/code/question.ts';
import { numberText } from '#lib/in-words.ts';
import { AttackBar } from '../attack/attack-bar.tsx';
import type { LiveAttack } from '../attack/use-code-attack.ts';
import { CodeEditor } from './code-editor.tsx';
import type { EditorText } from './use-source.ts';

type Props = {
  readonly source: EditorText;
  readonly original?: string;
  readonly attack: LiveAttack;
  readonly onAttack: () => void;
  /** Beside the editor, or above it on a phone. */
  readonly aside: ReactNode;
  /** The aside is low enough to stay in view on a phone, until the learner types. */
  readonly isAsidePinned?: boolean;
  readonly below?: ReactNode;
  /** More buttons. */
  readonly children?: ReactNode;
};

const tooLong = `This code is not saved: it has over ${numberText(maxSourceLength)} characters.`;
const hasOthers = 'You have another draft below the code.';

const pinnedClass =
  'z-1 bg-paper max-lg:-mx-4.5 max-lg:px-4.5 max-lg:py-1.5 ' +
  'max-lg:group-not-has-[.cm-focused,textarea:focus]/bench:[@media(min-height:32rem)]:sticky';

export function Workbench({
  source,
  original,
  attack,
  onAttack,
  aside,
  isAsidePinned,
  below,
  children,
}: Props): ReactNode {
  const state = attack.stateOf(source.text);
  function type(text: string): void {
    attack.stop();
    source.type(text);
  }
  return (
    <>
      <div className="group/bench mt-3 flex flex-col gap-x-12 gap-y-1.5 lg:grid lg:grid-cols-[20rem_1fr] lg:items-start">
        <div className={`top-0 min-w-0 in-data-tonight:top-12 lg:sticky ${isAsidePinned ? pinnedClass : ''}`}>
          {aside}
        </div>
        <div className="min-w-0">
          <CodeEditor
            source={source.text}
            original={original}
            isPicked={source.isLoaded}
            onChange={type}
            faultLine={state?.kind === 'rejected' ? state.line : null}
          />
          <OtherDrafts others={source.others} isCode />
          {below}
        </div>
      </div>
      <AttackBar
        state={state}
        notice={source.text.length > maxSourceLength ? tooLong : source.others.length > 0 && !state ? hasOthers : null}
        onStart={onAttack}
        onStop={attack.stop}
      >
        {children}
      </AttackBar>
    </>
  );
}
