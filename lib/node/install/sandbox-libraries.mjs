// Bundles the packages that run inside QuickJS, which takes code only as text. The command and the site's worker get
// them when they are built.

const sources = {
  buffer: "exports.Buffer = require('buffer/').Buffer;",
  events: "module.exports = require('events/');",
  hashes: "export { md5, sha1 } from '@noble/hashes/legacy.js'; export { sha256 } from '@noble/hashes/sha2.js';",
};

/** @type {(root: string) => Promise<Record<keyof typeof sources, string>>} Each is a CommonJS module. */
export async function bundleSandboxLibraries(root) {
  // Imported here, because an installed Fencepost loads this file too, and has no bundler.
  const { build } = await import(/* turbopackIgnore: true */ 'esbuild');
  const texts = Object.entries(sources).map(async ([name, contents]) => {
    const { outputFiles } = await build({
      stdin: { contents, resolveDir: root },
      format: 'cjs',
      target: 'es2022',
      bundle: true,
      // The names stay, since code can read those of classes.
      minifySyntax: true,
      minifyWhitespace: true,
      write: false,
    });
    return [name, outputFiles[0]?.text];
  });
  return Object.fromEntries(await Promise.all(texts));
}
