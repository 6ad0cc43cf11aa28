// What every format is read into.
import type { Losses } from '#lib/cards/import.ts';
import type { OwnText } from '#lib/cards/own-card.ts';
import type { GradeNumber, Memory } from '#lib/cards/schedule/schedule.ts';

export type FileGrade = readonly [at: number, grade: GradeNumber];

export type FileSchedule = {
  /** Oldest first. */
  readonly grades: readonly FileGrade[];
  /** Null for a card that was never studied. */
  readonly memory: Memory | null;
  /** When the card got this memory. */
  readonly since: number;
  readonly suspended: boolean;
  readonly changedAt: number;
};

export type Sides = Pick<OwnText, 'front' | 'back'>;

/** One text. It makes a card for each gap, or one card without gaps. */
export type FileNote = OwnText & {
  readonly guid: string;
  /** Set if the guid is made of the question. An earlier release may have made it of another cell. */
  readonly byQuestion?: { readonly formerGuid: string | null };
  readonly lesson?: string | null;
  readonly changedAt: number;
  /** The learner's notes, by the position of the card in Anki. */
  readonly notes?: Readonly<Record<string, string>>;
  /** Whether the Note field was changed in Anki. */
  readonly isNoteEdited?: boolean;
  /** For a card of our own export: the text that it had then. */
  readonly exported?: Sides;
  /** By the position of the card in Anki: see `positionOf`. */
  readonly schedules: Readonly<Record<number, FileSchedule>>;
};

/** From the name in a card to the name here; null if the file is left out. An optional one is no loss. */
export type FindMedia = (name: string, need?: 'optional') => string | null;

/** What all notes of a file are read with. */
export type FileReading = {
  readonly find: FindMedia;
  readonly losses: Losses;
  readonly fileTag: string;
  readonly now: number;
};

/** Stands in for a missing or impossible date, so that anything done here counts as newer. */
export const longAgo = Date.UTC(2000, 0, 1);

export const positionOf = (gap: number): number => Math.max(0, gap - 1);

/** Each template of a note makes its own text here. The first keeps the guid of the note. */
export const guidFor = (guid: string, template: number): string => (template === 0 ? guid : `${guid}#${template + 1}`);

/** The second text that claims a guid gets `2-` before it, and so on. */
export const numberedGuid = (guid: string, at: number): string => (at === 0 ? guid : `${at + 1}-${guid}`);

/** Counts the different texts that come with each key, from 0. */
export function textCounter(): (key: string, text: string) => number {
  const texts = new Map<string, Map<string, number>>();
  return (key, text) => {
    const known = texts.get(key) ?? new Map<string, number>();
    const at = known.get(text) ?? known.size;
    texts.set(key, known.set(text, at));
    return at;
  };
}
