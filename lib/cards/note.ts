// A learner's note on a card or a lesson, and how edits from two devices are merged.

/** Texts by what they are about. */
export type Notes = Readonly<Record<string, string>>;

export const aboutCard = (id: string): string => `card:${id}`;
export const aboutLesson = (slug: string): string => `lesson:${slug}`;

/** Reads what `aboutCard` and `aboutLesson` write. Anything else has no kind and an empty id. */
export function subjectOf(about: string): { readonly kind?: string; readonly id: string } {
  const [, kind, id = ''] = /^(card|lesson):(.+)$/.exec(about) ?? [];
  return { kind, id };
}

/** In characters. Joined notes may be longer than what can be typed. */
export const maxNote = 10_000;
export const maxJoinedNote = 3 * maxNote;
export const noteTooLong = 'Note too long to join with yours';

export type NoteEdit = {
  readonly text: string;
  /** The texts that this edit replaces: the one it began with, and drafts that may have arrived. */
  readonly seen: readonly string[];
};

/** Comparing many equal lines takes quadratic time, and would block other requests. Longer notes are only joined. */
const maxComparedLines = 1000;

type Lines = readonly string[];

const linesOf = (text: string): Lines => text.split('\n');
const isFilled = (line: string): boolean => line.trim() !== '';
const trimmed = (lines: Lines): Lines => lines.slice(lines.findIndex(isFilled), lines.findLastIndex(isFilled) + 1);

/** The line at which `part` stands in one piece, or 0. */
function startOf(part: Lines, whole: Lines): number {
  if (part.length > maxComparedLines) return 0;
  const framed = `\n${whole.join('\n')}\n`;
  return linesOf(framed.slice(0, Math.max(0, framed.indexOf(`\n${part.join('\n')}\n`)))).length - 1;
}

/** Where each filled line of `part` stands in `whole`, in the same order; -1 for a line that is not there. */
function placesOf(part: Lines, whole: Lines): readonly number[] {
  const last = new Map(whole.map((line, at) => [line, at]));
  // If `part` stands there in one piece, equal lines before it belong to something else.
  let next = startOf(part, whole);
  return part.filter(isFilled).map((line) => {
    if ((last.get(line) ?? -1) < next) return -1;
    next = whole.indexOf(line, next) + 1;
    return next - 1;
  });
}

const hasLines = (whole: Lines, part: Lines): boolean => !placesOf(part, whole).includes(-1);
const sharedStart = (one: Lines, other: Lines): number => one.findIndex((line, at) => line !== other[at]);

/** A shorter line, such as “No.” after two different questions, means something only in its place. */
const minSentence = 20;

function sentencesOf(lines: Lines): ReadonlySet<string> {
  const counts = new Map<string, number>();
  for (const line of lines) counts.set(line, (counts.get(line) ?? 0) + 1);
  return new Set(lines.filter((line) => line.trim().length >= minSentence && counts.get(line) === 1));
}

/** The long lines that each text has once. They are the same line wherever they stand. */
function sharedSentences(one: Lines, other: Lines): ReadonlySet<string> {
  const known = sentencesOf(one);
  return new Set([...sentencesOf(other)].filter((line) => known.has(line)));
}

function appended(one: Lines, other: Lines): Lines {
  if (hasLines(one, other)) return one;
  if (hasLines(other, one)) return other;
  const rest = other.slice(sharedStart(one, other));
  return [...one.slice(0, one.findLastIndex(isFilled) + 1), '', ...rest.slice(rest.findIndex(isFilled))];
}

/** Cuts before each shared line. The piece before the first has the key ''. */
function piecesOf(lines: Lines, shared: ReadonlySet<string>): ReadonlyMap<string, Lines> {
  const starts = lines.flatMap((line, at) => (shared.has(line) ? at : []));
  return new Map([0, ...starts].map((start, at) => [at === 0 ? '' : lines[start]!, lines.slice(start, starts[at])]));
}

function joinedLines(one: Lines, other: Lines): Lines {
  if (hasLines(one, other)) return one;
  const shared = sharedSentences(one, other);
  const others = piecesOf(other, shared);
  return [...piecesOf(one, shared)].flatMap(([key, piece]) => appended(piece, others.get(key)!));
}

/** Has the whole lines of both texts. Joining either of them again changes nothing. */
export const joinedTexts = (one: string, other: string): string => joinedLines(linesOf(one), linesOf(other)).join('\n');

/** Takes the lines of `base` out of `theirs`, and adds the others to `mine`, between the lines that both kept. */
function rebased(theirs: Lines, mine: Lines, base: Lines): Lines {
  const inTheirs = placesOf(base, theirs);
  const inMine = placesOf(base, mine);
  const seen = new Set(inTheirs);
  const shared = sharedSentences(theirs, mine);
  const kept = inTheirs
    .map((their, at) => ({ their, my: inMine[at]! }))
    .filter(({ their, my }) => their >= 0 && my >= 0);
  return [...kept, { their: theirs.length, my: mine.length }].flatMap(({ their, my }, at) => {
    const before = kept[at - 1] ?? { their: -1, my: -1 };
    const written = mine.slice(before.my + 1, my);
    const isMoved = (line: string): boolean => shared.has(line) && !written.includes(line);
    const unseen = theirs
      .slice(before.their + 1, their)
      .filter((line, offset) => !seen.has(before.their + 1 + offset) && !isMoved(line));
    // What replaces a line takes its place.
    const both = seen.has(before.their + 1) ? joinedLines(written, unseen) : joinedLines(unseen, written);
    return [...(unseen.some(isFilled) ? both : written), ...mine.slice(my, my + 1)];
  });
}

function edited(stored: string, { text, seen }: NoteEdit): string {
  if (seen.includes(stored)) return text;
  const theirs = linesOf(stored);
  const mine = linesOf(text);
  const bases = seen.map(linesOf);
  const replaced = bases.filter((base) => hasLines(theirs, base) && !hasLines(mine, base));
  const onlyDeletes = replaced.some((base) => hasLines(base, mine));
  const hasArrived = !onlyDeletes && `\n${stored}\n`.includes(`\n${text}\n`);
  if (hasArrived || (replaced.length === 0 && hasLines(theirs, mine))) return stored;
  const shared = (base: Lines): number => placesOf(base, theirs).filter((at) => at >= 0).length;
  const [base = []] = bases.toSorted((one, other) => shared(other) - shared(one));
  const lines = rebased(theirs, mine, base);
  return hasLines(mine, lines) ? text : trimmed(lines).join('\n');
}

/**
 * Deletes only whole lines that the writer has seen. Where equal lines leave open which ones those are, a repeated
 * request would delete the others too, so all of them stay.
 */
export function mergedNote(stored: string, edit: NoteEdit): string {
  const isHuge = [stored, edit.text, ...edit.seen].some((text) => linesOf(text).length > maxComparedLines);
  if (isHuge) return edit.seen.includes(stored) ? edit.text : joinedTexts(stored, edit.text);
  const once = edited(stored, edit);
  if (edited(once, edit) === once) return once;
  const joined = joinedTexts(stored, edit.text);
  return joined === stored ? stored : mergedNote(joined, edit);
}
