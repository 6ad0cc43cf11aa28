'use client';
// The button that answers a question without a guess.
import { type ReactNode, useRef } from 'react';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { hasKeys, useKeys } from './keys.ts';

type Props = {
  readonly onPress: () => void;
  /** False among the other questions of a lesson. */
  readonly isAlone: boolean;
  readonly className?: string;
};

export function DontKnow({ onPress, isAlone, className }: Props): ReactNode {
  const button = useRef<HTMLButtonElement>(null);
  useKeys((key) => (key === 'd' && hasKeys(button.current, isAlone) ? onPress : undefined));
  return (
    <button
      ref={button}
      type="button"
      aria-keyshortcuts="d"
      data-early-press=""
      className={className}
      {...pressOnce}
      onClick={onPress}
    >
      I don’t know {isAlone && <Kbd>d</Kbd>}
    </button>
  );
}
