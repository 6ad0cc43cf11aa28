// The way that the learner picked, as a judged option. A flawed one has the case that breaks it.
import type { ReactNode } from 'react';
import { Option, OptionMark, withCode } from '#components/question/option.tsx';

export function PickedWay({ says, flaw }: { readonly says: string; readonly flaw?: string }): ReactNode {
  const state = flaw ? 'wrong' : 'right';
  return (
    <ul className="options">
      <Option state={state} verdict={flaw ? 'This breaks:' : ''} why={flaw}>
        <div>
          <OptionMark state={state} />
          <span className="min-w-0">{withCode(says)}</span>
        </div>
      </Option>
    </ul>
  );
}
