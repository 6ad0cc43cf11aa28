// The server that the end-to-end tests talk to: `npm start` on an empty data folder, which is deleted when it ends.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../lib/node/install/installation.mjs';

const deleteData = () => fs.rmSync(process.env.E2E_DATA ?? '', { recursive: true, force: true });
deleteData();
const preloads = ['e2e/support/site/fixed-nonce.mjs', 'lib/testing/quick-hashes.mjs'];
const options = [
  '--min-semi-space-size=32',
  '--no-turbo-inlining',
  ...preloads.map((file) => `--import=${pathToFileURL(path.join(root, file))}`),
];
const server = spawn(process.execPath, [...options, path.join(root, 'lib/node/install/setup.mjs'), 'start'], {
  cwd: root,
  stdio: 'inherit',
});
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) process.on(signal, () => server.kill(signal));
server.once('exit', (code) => {
  deleteData();
  process.exit(code ?? 1);
});
