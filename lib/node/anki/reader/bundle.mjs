// @ts-check
// Makes one program of the reader of files. Node 20 cannot run TypeScript, and Next bundles only the server itself.

/** Where `npm pack` puts it, from the folder of the site. */
export const packedReader = 'import-reader.cjs';

/** @returns {Promise<string>} */
export async function bundleReader() {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: ['./lib/node/anki/reader/main.ts'],
    external: ['better-sqlite3'],
    platform: 'node',
    bundle: true,
    minifyWhitespace: true,
    write: false,
  });
  return outputFiles[0]?.text ?? '';
}
