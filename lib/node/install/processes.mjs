// Finds out whether other processes still run, and ends them.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { codeOf } from './report.mjs';

/** @type {(pid: number, file: string) => string} Empty on other systems than Linux. */
function readProc(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** @type {(pid: number) => boolean} */
export function isRunning(pid) {
  // In a container, an orphan that has ended may keep its id forever.
  if (/^State:\s+Z/m.test(readProc(pid, 'status'))) return false;
  try {
    // Signal 0 only asks whether the process exists.
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== 'ESRCH';
  }
}

/** @type {(pid: number) => void} Kills a detached process and all that it has started. */
export function killTree(pid) {
  try {
    if (process.platform !== 'win32') process.kill(-pid, 'SIGKILL');
    else if (isRunning(pid)) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { windowsHide: true });
  } catch {
    // They have all ended.
  }
}

/** The variable that names npm's script is inherited, so a site that another script leaves running has it too. */
const ownScripts = /^(['"]?fencepost['"]?|node lib\/node\/install\/(setup\.mjs \w+|fencepost\.mjs))$/;

/** @type {NodeJS.Timeout | undefined} */
let watch;

/** @type {() => void} npm and npx can end without passing a signal on. This process then sends itself one. */
export function endWithNpm() {
  if (watch || !ownScripts.test(process.env.npm_lifecycle_script ?? '')) return;
  const { ppid } = process;
  // Debian's shell stays between npm and its script, and outlives an npm that is killed.
  const isShell = readProc(ppid, 'cmdline').split('\0')[1] === '-c';
  const npm = (isShell && Number(/^PPid:\s+(\d+)/m.exec(readProc(ppid, 'status'))?.[1])) || ppid;
  watch = setInterval(() => {
    if (isRunning(ppid) && isRunning(npm)) return;
    clearInterval(watch);
    process.kill(process.pid, 'SIGTERM');
  }, 100).unref();
}
