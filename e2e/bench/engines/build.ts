// Builds our engine as the site ships it to its search worker: one minified script, made once for the whole session.
// That time does not count, as the time to build Spin does not. Work for a single question still counts. The bundle is
// in a temporary folder, which is deleted when the session ends.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buildSync } from 'esbuild';

let built: string | null = null;

/** The file with ours-process.ts and everything that it imports. */
export function buildOnce(): string {
  if (built !== null) return built;
  const folder = mkdtempSync(path.join(tmpdir(), 'fencepost-bench-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const outfile = path.join(folder, 'ours-process.cjs');
  const entryPoints = [path.join(import.meta.dirname, 'ours-process.ts')];
  buildSync({ entryPoints, outfile, bundle: true, minify: true, format: 'iife', platform: 'node' });
  built = outfile;
  return outfile;
}
