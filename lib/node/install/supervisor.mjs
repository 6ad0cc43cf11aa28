// Runs a program, and kills it with all its children when the process that asked for it ends. That process cannot do so
// itself after a SIGKILL, but the system then closes its end of our input.
import { spawn } from 'node:child_process';
import { killTree } from './processes.mjs';

// npm renames itself, so `killall -9 node` misses it. It must miss this process too.
process.title = 'fencepost-step';

// A signal that can be caught is not enough: npm would go on for a minute, and then delete what it has installed.
const killAll = () => killTree(process.pid);
process.stdin.on('close', killAll).on('error', killAll).resume();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, killAll);

const [command = '', ...args] = process.argv.slice(2);
// On Windows, npm is a batch file.
const shell = process.platform === 'win32' && command === 'npm';
spawn(command, args, { shell, stdio: ['ignore', 'inherit', 'inherit'], windowsHide: true }).once('exit', (code) =>
  process.exit(code ?? 1),
);
