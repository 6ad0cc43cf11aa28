'use client';
// Replaces the demo's server-rendered picture by the live demo. Both have the same markup, so focus, open folds,
// choices, values and a pressed button are carried over by their position.
import { Component, type ReactNode, type RefObject } from 'react';
import { type Field, setByHand, valueFromServer } from '#components/ui/fields.ts';

type HandoverProps = {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly pressed: RefObject<number | null>;
  readonly done: boolean;
  readonly children: ReactNode;
};

/** A class component, because only getSnapshotBeforeUpdate runs right before React changes the page. */
export class Handover extends Component<HandoverProps> {
  override getSnapshotBeforeUpdate(before: HandoverProps): Touched | null {
    const { box, done } = this.props;
    return done && !before.done && box.current ? touchedIn(box.current) : null;
  }

  override componentDidUpdate(_before: HandoverProps, _state: unknown, touched: Touched | null): void {
    const { box, pressed } = this.props;
    if (touched && box.current) restore(box.current, touched, pressed.current);
  }

  override render(): ReactNode {
    return this.props.children;
  }
}

/** What the reader did before the live demo was there. The numbers are positions in the markup. */
type Touched = {
  readonly focus: number;
  readonly open: readonly number[];
  readonly chosen: readonly number[];
  readonly changed: readonly (readonly [field: number, value: string])[];
};

/** Everything that can be focused or pressed, in order. */
export function controls(box: Element): readonly Element[] {
  return [...box.querySelectorAll('a, button, input, select, textarea, summary, [tabindex]')];
}

function choices(box: Element): readonly HTMLInputElement[] {
  return [...box.querySelectorAll<HTMLInputElement>('input[type=radio], input[type=checkbox]')];
}

/** Lists and sliders. */
function fields(box: Element): readonly Field[] {
  return [...box.querySelectorAll<Field>('select, input[type=range]')];
}

function touchedIn(box: Element): Touched {
  return {
    focus: document.activeElement ? controls(box).indexOf(document.activeElement) : -1,
    open: [...box.querySelectorAll('details')].flatMap(({ open }, at) => (open ? [at] : [])),
    chosen: choices(box).flatMap(({ checked, defaultChecked }, at) => (checked && !defaultChecked ? [at] : [])),
    changed: fields(box).flatMap((field, at) =>
      field.value === valueFromServer(field) ? [] : [[at, field.value] as const],
    ),
  };
}

function restore(box: Element, { focus, open, chosen, changed }: Touched, pressed: number | null): void {
  const folds = [...box.querySelectorAll('details')];
  for (const at of open) folds[at]?.setAttribute('open', '');
  for (const at of chosen) choices(box)[at]?.click();
  const before = controls(box);
  (before[focus] as HTMLElement | undefined)?.focus({ preventScroll: true });
  // Find all first: changing one may add others.
  const found = fields(box);
  for (const [at, value] of changed) if (found[at]) setByHand(found[at], value);
  if (pressed !== null) (before[pressed] as HTMLElement | undefined)?.click();
}
