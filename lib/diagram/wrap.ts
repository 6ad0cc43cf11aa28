// Breaks a label into lines. The server has no fonts, so widths are estimates for Inter; a browser test measures them.

export const fontSize = 13;
export const lineHeight = 16;
/** The room for a step's number or a check's tick before the first word. */
export const markWidth = 19;

/** In ems. */
const letterWidths: readonly (readonly [RegExp, number])[] = [
  [/[ iljI.,:;’]/, 0.28],
  [/[ftr()-]/, 0.39],
  [/[mwMW]/, 0.9],
  [/[A-Z]/, 0.7],
  [/[\d<>=+≥]/, 0.64],
];
const usualWidth = 0.585;

export function widthOf(text: string): number {
  const emsOf = (letter: string): number => letterWidths.find(([kind]) => kind.test(letter))?.[1] ?? usualWidth;
  return [...text].reduce((sum, letter) => sum + emsOf(letter) * fontSize, 0);
}

function fill(words: readonly string[], width: number, indent: number): readonly string[] {
  const lines = [''];
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`.trim();
    const taken = lines.length === 1 ? indent : 0;
    if (taken + widthOf(longer) <= width || (longer === word && taken === 0)) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** As few lines as fit, of similar length. A number stays with its unit, and `\n` always breaks. */
export function wrap(text: string | undefined, width: number, indent = 0): readonly string[] {
  return (text?.split('\n') ?? []).flatMap((part, at) => {
    const words = part.split(/ (?!s\b)/);
    const linesIn = (room: number): readonly string[] => fill(words, room, at === 0 ? indent : 0);
    const fewest = linesIn(width).length;
    const narrowest = Math.max(...words.map(widthOf), indent + widthOf(words[0] ?? ''));
    let room = width;
    while (room - 4 >= narrowest && linesIn(room - 4).length === fewest) room -= 4;
    return linesIn(room);
  });
}
