// SVG elements as plain data, so that the layout needs no React.
export type Attributes = { readonly [name: string]: string | number | undefined };
/** The attributes have React's names. */
export type El = { readonly tag: string; readonly attributes: Attributes; readonly inside: readonly (El | string)[] };

export function el(tag: string, attributes: Attributes, ...inside: readonly (El | string)[]): El {
  return { tag, attributes, inside };
}
