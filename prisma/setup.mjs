// The command behind `npm start`, `npm run dev` and `npm run prepare-site`. It runs in a bare clone, so everything that it imports
// uses only Node's built-ins.
import { spawn } from 'node:child_process';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { prepare, prepareSite } from '../lib/node/command/prepare.mjs';
import { checkNode, readSettings, root, stop } from '../lib/node/command/settings.mjs';

/** Returns the error code that a server would get on this port, or null. */
function portError(port) {
  return new Promise((resolve) => {
    const probe = net.createServer();
    probe.once('error', (error) => resolve(error.code));
    probe.listen(port, () => probe.close(() => resolve(null)));
  });
}

async function checkPort(port, command) {
  const error = await portError(port);
  const retry = `PORT=3001 npm ${command === 'start' ? 'start' : `run ${command}`}`;
  if (error === 'EADDRINUSE') stop(`Port ${port} is taken. Stop the program that uses it, or choose another: ${retry}`);
  if (error) stop(`Port ${port} cannot be used (${error}). Choose another: ${retry}`);
}

async function untilAnswering(port) {
  const answers = () =>
    fetch(`http://localhost:${port}/api/health`).then(
      () => true,
      () => false,
    );
  while (!(await answers())) await sleep(100);
}

async function serve(command) {
  checkNode();
  const { port } = readSettings();
  await checkPort(port, command);
  const env = prepareSite({ production: command === 'start' });
  const server = spawn(process.execPath, ['node_modules/next/dist/bin/next', command, '--port', String(port)], {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...env },
  });
  let stopping = false;
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, () => {
      stopping = true;
      server.kill(signal);
    });
  }
  // A server that ends by itself has failed, even with code 0.
  server.once('exit', (code) => process.exit(stopping ? 0 : code || 1));
  await untilAnswering(port);
  console.log(`Fencepost is at ${env.NEXTAUTH_URL}`);
}

const command = process.argv[2];
if (command === 'start' || command === 'dev') await serve(command);
else if (command === 'prepare') prepare();
else stop('usage: node prisma/setup.mjs start | dev | prepare');
