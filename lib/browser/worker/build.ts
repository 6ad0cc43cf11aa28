// What the service worker knows about the build that it belongs to.
export type Build = {
  readonly id: string;
  /** Scripts, styles and fonts. Their names change with their content. */
  readonly assets: readonly string[];
  /** KaTeX with its styles and fonts. Only a browser whose deck has formulas stores them. */
  readonly formulaAssets: readonly string[];
  /** Pages and files that keep their address from build to build. */
  readonly pages: readonly string[];
  /** For a page that the server renders on request: the static page that does its job offline. */
  readonly fallbacks: Readonly<Record<string, string>>;
  /** For a removed lesson: the page that the server redirects to. */
  readonly redirects: Readonly<Record<string, string>>;
};

/** Filled in when app/sw.js/route.ts bundles the worker. */
declare const fencepostBuild: Build;
export const build: Build = fencepostBuild;
