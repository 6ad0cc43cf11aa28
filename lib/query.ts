// The query of an address. Pages keep their settings in it, so that they work without script and can be shared.
export type Query = { readonly [key: string]: string | readonly string[] | undefined };

/** The path with these settings, without the undefined ones. */
export function withQuery(path: string, settings: { readonly [key: string]: string | number | undefined }): string {
  const pairs = Object.entries(settings).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${encodeURIComponent(value)}`],
  );
  return pairs.length === 0 ? path : `${path}?${pairs.join('&')}`;
}
