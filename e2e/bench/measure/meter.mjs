// Loaded into a server with `node --import`. Answers each message with the processor time of all its threads, its peak
// of memory, and its longest block since the message before. The message `watch` starts the search for blocks.
import { existsSync, readFileSync } from 'node:fs';

const schedulerFile = '/proc/thread-self/schedstat';
const hasScheduler = existsSync(schedulerFile);

/** On Linux this clock stops while the thread waits for a free core, so other programs do not lengthen a block. */
const ownTime = () =>
  performance.now() - (hasScheduler ? Number(readFileSync(schedulerFile, 'latin1').split(' ')[1]) / 1e6 : 0);

/** A block can seem longer by this much. More ticks would slow the server down. */
const tickMs = 10;

let lastTick = 0;
let blockMs = 0;
/** @type {NodeJS.Timeout | undefined} */
let timer;

function tick() {
  const now = ownTime();
  blockMs = Math.max(blockMs, now - lastTick);
  lastTick = now;
}

process.on('message', (message) => {
  if (timer) tick();
  const { user, system } = process.cpuUsage();
  process.send?.({ cpuMs: (user + system) / 1000, peakMb: process.resourceUsage().maxRSS / 1024, blockMs });
  clearInterval(timer);
  [lastTick, blockMs, timer] = message === 'watch' ? [ownTime(), 0, setInterval(tick, tickMs)] : [0, 0, undefined];
});
process.on('disconnect', () => process.exit());
