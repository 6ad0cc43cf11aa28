// Which buttons the answer field offers, and where.
import type { Dictation } from './use-speech.ts';

export type FieldPress = 'done' | 'aloud' | 'start' | 'resume' | 'pause' | 'speak' | 'allow' | 'download' | 'earlier';

export type AnswerFieldState = {
  readonly isEmpty: boolean;
  readonly clock: 'none' | 'ready' | 'running' | 'paused';
  readonly speech: Dictation['state'];
  /** Also while it waits to try again. */
  readonly isSending: boolean;
  readonly offersAloud: boolean;
  readonly hasEarlier: boolean;
};

/** `main` is in the thumb's bar, `beside` in the label's line, and `below` under the field. */
export type Presses = {
  readonly main: FieldPress;
  readonly beside: FieldPress | null;
  readonly below: readonly FieldPress[];
};

function mainOf({ isEmpty, clock, speech, isSending, offersAloud }: AnswerFieldState): FieldPress {
  if (speech === 'asking') return 'allow';
  if (!isEmpty) return 'done';
  if (clock === 'ready' && !isSending && speech !== 'listening') return speech === 'available' ? 'speak' : 'start';
  if (offersAloud) return 'aloud';
  return speech === 'available' ? 'speak' : 'done';
}

function besideOf({ isEmpty, clock, speech }: AnswerFieldState, main: FieldPress): FieldPress | null {
  if (speech === 'asking') return null;
  if (speech === 'listening') return 'pause';
  if (main === 'speak') return clock === 'ready' ? 'start' : null;
  if (speech === 'available' || speech === 'declined') return 'speak';
  if (clock === 'running') return 'pause';
  if (clock === 'paused') return 'resume';
  return isEmpty && speech !== 'unavailable' ? 'download' : null;
}

export function pressesOf(field: AnswerFieldState): Presses {
  const main = mainOf(field);
  const below: FieldPress[] = [];
  if (field.isEmpty && field.offersAloud && main !== 'aloud') below.push('aloud');
  if (field.isEmpty && field.hasEarlier) below.push('earlier');
  return { main, beside: besideOf(field, main), below };
}
