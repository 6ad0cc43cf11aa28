// A sign inside `[[…]]` belongs to the link, so it is masked while a line is split.

/** No link holds a tab, or the quotes between two cells: in `"[[","]]"`, the brackets are text. */
const link = /\[\[(?:(?!\[\[|\]\]|"[,;|] *")[^\t\n]){1,500}\]\]/g;
/** A noncharacter, like the marks in markup.ts. */
const mask = '\ufdd8';

/** The text keeps its length. */
export const maskInLinks = (text: string, sign: string): string =>
  text.replace(link, (found) => found.replaceAll(sign, mask.repeat(sign.length)));

export const unmask = (text: string, sign: string): string => text.replaceAll(mask.repeat(sign.length), () => sign);
