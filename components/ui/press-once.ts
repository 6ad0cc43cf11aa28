// A press often replaces its button by something else, which the second half of a double click would then hit. This
// drops that second half. A press at another place, or another key, works at once.
import type { DOMAttributes } from 'react';
import { keyOf } from './shortcut.ts';

/** A little more than the 500 ms that systems allow for a double click. */
const doublePressMs = 600;
/** A finger does not hit the same pixel twice. */
const samePlacePx = 32;

let watch: AbortController | undefined;

/** Options for listeners on the window, which outlive the button. They last until the next press that counts. */
function startWatch(): AddEventListenerOptions {
  watch?.abort();
  watch = new AbortController();
  return { capture: true, signal: watch.signal };
}

function dropIf(isSecond: boolean, event: Event): void {
  if (isSecond) {
    event.preventDefault();
    event.stopPropagation();
  } else watch?.abort();
}

function dropSecondClick({ timeStamp, clientX, clientY }: MouseEvent): void {
  const options = startWatch();
  // Decided when the button goes down, however long it is held. A tap sends this event too.
  function down(event: MouseEvent): void {
    const isNear = Math.hypot(event.clientX - clientX, event.clientY - clientY) <= samePlacePx;
    dropIf(isNear && event.timeStamp - timeStamp < doublePressMs, event);
    window.addEventListener('click', (click) => dropIf(click.detail > 0, click), { ...options, once: true });
  }
  window.addEventListener('mousedown', down, options);
}

/** Call it when a key has done its work. */
export function dropSecondKey({ timeStamp, key }: KeyboardEvent): void {
  const isSecond = (event: KeyboardEvent): boolean =>
    event.key === key && (event.repeat || event.timeStamp - timeStamp < doublePressMs);
  window.addEventListener('keydown', (event) => dropIf(isSecond(event), event), startWatch());
}

const isIn = (target: EventTarget, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** Spread this on a button, or on an element around buttons. */
export const pressOnce: Pick<DOMAttributes<HTMLElement>, 'onClickCapture' | 'onKeyDownCapture'> = {
  onClickCapture({ target, nativeEvent }) {
    // A click made by a key has no place, and its `detail` is 0.
    if (nativeEvent.detail > 0 && isIn(target, 'button, summary, [data-option]')) dropSecondClick(nativeEvent);
  },
  onKeyDownCapture({ target, nativeEvent }) {
    if (['Enter', ' '].includes(keyOf(nativeEvent)) && isIn(target, 'button, [data-option]'))
      dropSecondKey(nativeEvent);
  },
};
