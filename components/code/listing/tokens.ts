/** A piece of a line. Without a colour it has that of the text. */
export type Token = { readonly text: string; readonly colour?: string };

export type Lines = readonly (readonly Token[])[];

export const plainLines = (source: string): Lines => source.split('\n').map((text) => [{ text }]);

export const textOf = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join('');
