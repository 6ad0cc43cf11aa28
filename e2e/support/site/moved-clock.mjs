// Loaded into a server under test with `node --import`: its clock is ahead by as many milliseconds as stand in the file
// that MOVED_CLOCK names. The file is read again at SIGUSR2.
import { readFileSync } from 'node:fs';

const RealDate = Date;
let ahead = 0;

function read() {
  ahead = Number(readFileSync(process.env.MOVED_CLOCK ?? '', 'utf8'));
}

read();
process.on('SIGUSR2', read);

const now = () => RealDate.now() + ahead;
globalThis.Date = new Proxy(RealDate, {
  construct: (target, given, as) => Reflect.construct(target, given.length === 0 ? [now()] : given, as),
  apply: () => new RealDate(now()).toString(),
  get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
});
