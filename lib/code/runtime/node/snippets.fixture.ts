// Code that must log the same in the sandbox and in Node. A short timer is set before a longer one, so that the order
// is the same on a busy machine.

export const snippets: { readonly [title: string]: string } = {
  'ticks, promises and timers keep their order': `
    const all = () => { setImmediate(log, 'immediate'); process.nextTick(() => { log('tick'); process.nextTick(log, 'next'); });
      Promise.resolve().then(() => log('promise')).then(() => log('later')); queueMicrotask(() => log('microtask')); };
    await null; all();
    await new Promise((done) => setImmediate(() => { all(); setImmediate(done); }));`,
  'a timer is an object, and can be cleared by its number': `
    const timer = setTimeout(log, 1, 'cleared');
    log(timer.hasRef(), timer.unref() === timer, timer.hasRef(), timer.ref().hasRef(), typeof +timer, +timer === +timer);
    clearTimeout(+timer); clearInterval(String(setTimeout(log, 1, 'cleared'))); clearTimeout(undefined); clearTimeout({});
    setTimeout(log, 1, 'disposed')[Symbol.dispose](); clearImmediate(setImmediate(log, 'cleared'));
    require('timers').setTimeout(log, 2 ** 20, 'closed').close(); setTimeout(log, '1', 'a', 'b');
    await new Promise((done) => setTimeout(done, 2));
    log(await failure(() => setTimeout('code', 1)), typeof Symbol.asyncDispose);`,
  'refresh starts a timer again, unless it was cleared': `
    await new Promise((done) => { let n = 0; setTimeout(function () { log(n += 1); n < 3 ? this.refresh() : done(); }, 1); });
    const cleared = setTimeout(log, 1, 'cleared'); clearTimeout(cleared); cleared.refresh();
    await new Promise((done) => { let n = 0; const timer = setInterval((x) => {
      log(x); if ((n += 1) === 3) { clearInterval(timer); setTimeout(done, 2); } }, 1, 'again'); });`,
  'a signal ends a wait': `
    const { setTimeout: sleep, setImmediate: soon, scheduler } = require('node:timers/promises');
    log(await sleep(1, 'value'), await soon('soon'), await scheduler.wait(1));
    const stop = new AbortController(); const { signal } = stop;
    const waits = [sleep(9999, 0, { signal }), scheduler.wait(9999, { signal }), soon(0, { signal })];
    stop.abort('why');
    for (const { reason } of await Promise.allSettled([...waits, sleep(1, 0, { signal })]))
      log(reason.name, reason.code, reason.cause, reason.message, reason instanceof Error);`,
  'an interval is a loop': `
    const { setInterval: every } = require('timers/promises');
    let n = 0; for await (const value of every(1, 'x')) { log(value); if ((n += 1) === 3) break; }
    const stop = new AbortController();
    log(await failure(async () => { for await (const _ of every(1, 0, { signal: stop.signal })) stop.abort(); }));
    log(await failure(() => every(9999, 0, { signal: AbortSignal.timeout(1) }).next()));`,
  'a signal tells its listeners once': `
    const stop = new AbortController(); const { signal } = stop; const either = AbortSignal.any([signal]);
    const twice = (event) => log(event.type, event.target === signal, either.aborted); const removed = () => log('removed');
    signal.addEventListener('abort', twice, { once: true }); signal.addEventListener('abort', twice);
    signal.onabort = () => log('replaced'); signal.onabort = () => log('onabort'); either.onabort = () => log('either');
    signal.addEventListener('abort', removed); signal.removeEventListener('abort', removed);
    signal.addEventListener('other', removed); signal.addEventListener('abort', { handleEvent: () => log('object') });
    log(signal.aborted, signal.reason, await failure(() => signal.throwIfAborted())); stop.abort(); stop.abort('late');
    const { reason } = signal; signal.error = 'own';
    log(reason.name, reason.message, reason.code, reason instanceof DOMException, either.reason === reason, signal.error);
    log(await failure(() => signal.throwIfAborted()), AbortSignal.any([AbortSignal.abort(7)]).reason);
    const timed = AbortSignal.timeout(1); await require('events').once(timed, 'abort');
    log(timed.reason.name, timed instanceof AbortSignal);`,
  'an emitter calls the listeners that it had when the event began': `
    const events = require('events'); const one = new events.EventEmitter(); const second = (x) => log('second', x);
    one.once('a', function (x) { log('once', this === one); one.off('a', second).on('a', () => log('new')); one.emit('a', 0); });
    one.on('a', second).prependListener('a', () => log('first'));
    log(one.listenerCount('a'), one.emit('a', 1), one.emit('b'), one.eventNames(), one.listeners('a').length);
    log(one.removeAllListeners('a').emit('a'), events === events.EventEmitter, one.setMaxListeners(0).getMaxListeners());
    log(await failure(() => one.emit('error', new RangeError())), await failure(() => one.on('a')));
    setImmediate(() => one.emit('ready', 1, 2)); log(await events.once(one, 'ready'), one.eventNames());
    setImmediate(() => one.emit('error', 'broken')); log(await failure(() => events.once(one, 'ready')));`,
  'old and new classes inherit from an emitter and from Error': `
    const Emitter = require('events'); const { inherits } = require('util');
    function Old() { Emitter.call(this); } inherits(Old, Emitter); Old.prototype.toString = () => 'old';
    function Lazy() {} Lazy.prototype = Object.create(Emitter.prototype); Lazy.prototype.constructor = Lazy;
    function Mixed() {} Object.assign(Mixed.prototype, Emitter.prototype);
    class New extends Emitter { constructor() { super(); this.emit = this.emit.bind(this); } }
    for (const Kind of [Old, Lazy, Mixed, New]) log(new Kind().on('a', log).emit('a', 1), new Kind().emit('a'));
    log(String(new Old()), Old.super_ === Emitter, New.instance, New.default, New.__esModule);
    function Busy(message) { Error.captureStackTrace(this, Busy); this.name = 'Busy'; this.message = message; }
    inherits(Busy, Error); class Late extends TypeError {} Late.prototype.name = 'Late';
    log(String(new Busy('taken')), typeof new Busy().stack, String(new Late('x')), new Error().name);`,
  'util turns callbacks into promises, and back': `
    const { promisify, callbackify, format, inspect } = require('util');
    const store = { value: 4, get(add, done) { done(add ? null : 'failed', this.value + add); } };
    log(await promisify(store.get).call(store, 1), await failure(() => promisify(store.get).bind(store)(0)));
    log(await promisify(setTimeout)(1, 'slept'), await promisify(setImmediate)('soon'), await failure(() => promisify()));
    await new Promise((done) => callbackify(async (x) => x + 1)(1, (...all) => done(log(all))));
    await new Promise((done) => callbackify(() => Promise.reject('no'))((...all) => done(log(all))));
    log(format('%s:%d:%i %j %% %s', 'a', '2', 3.5, { a: 1 }), format('a', 1, { b: ['c'] }), format('%%'), inspect([{}, 1n]));`,
  'hashes are the real ones, at each length around a block': `
    const { createHash } = require('crypto');
    for (const name of ['sha1', 'SHA256', 'md5']) {
      for (const length of [0, 1, 55, 56, 63, 64, 65, 300]) log(createHash(name).update('x'.repeat(length)).digest('hex'));
      log(createHash(name).update('é😀').update(Buffer.from([255, 0])).update('ff', 'hex').digest('base64'));
      log(createHash(name).update('key').digest().readBigInt64BE(0), createHash(name).update('key').digest().readUInt32LE(1));
    }`,
  'random values have their shape': `
    const crypto = require('node:crypto'); const shape = (text) => text.replace(/[0-9a-f]/g, 'x');
    const id = crypto.randomUUID();
    log(shape(id), id[14], '89ab'.includes(id[19]), id === globalThis.crypto.randomUUID(), shape(crypto.webcrypto.randomUUID()));
    for (const kind of ['hex', 'base64', 'base64url']) log(crypto.randomBytes(16).toString(kind).length);
    await new Promise((done) => { crypto.randomBytes(4, (error, bytes) => done(log(error, bytes.length))); log('first'); });
    const all = (make) => [...new Set(Array.from({ length: 200 }, make))].sort();
    log(all(() => crypto.randomInt(3)), all(() => crypto.randomInt(5, 7)), await failure(() => crypto.randomInt(0)));
    log(crypto.getRandomValues(new Uint32Array(4)).some((one) => one > 65535));`,
  'a Buffer encodes and decodes': `
    for (const text of ['', 'a', 'ab', 'é€😀?>~', '\\ud800']) for (const kind of ['hex', 'base64', 'base64url', 'utf-8', 'latin1']) {
      const written = Buffer.from(text).toString(kind); log(written, Buffer.from(written, kind).toString());
    }
    const both = Buffer.concat([Buffer.from('ab'), Buffer.alloc(2, 99)]);
    log(both, '' + both, both.slice(1, 3).toString(), Buffer.isBuffer(both), Buffer.isBuffer('ab'), Buffer.byteLength('é'));
    log(both.equals(Buffer.from('abcc')), Buffer.from([255, 65]).toString(), await failure(() => Buffer.from(1)));
    log([...new TextEncoder().encode('é')], new TextDecoder().decode(new Uint8Array([195, 169])));`,
  'assert throws when it should': `
    const assert = require('assert');
    for (const pair of [[1, '1'], [null, undefined], [0, null], [NaN, NaN], [{ a: [1] }, { a: ['1'] }], [[{}], [{}]]])
      for (const name of ['equal', 'notEqual', 'strictEqual', 'deepEqual', 'deepStrictEqual'])
        log(await failure(() => assert[name](...pair)), await failure(() => require('assert/strict')[name](...pair)));
    try { assert(0, 'no key'); } catch (error) { log(error.message, error.code, error instanceof assert.AssertionError); }
    log(await failure(() => assert.ok(1)), await failure(() => assert.ok(0, new RangeError())), await failure(assert.fail));`,
  'paths and addresses are taken apart': `
    const path = require('path');
    for (const one of ['', '/', 'a', '/a', '/a/b.c.lua', 'a//b/../', '../../a', '/../.env'])
      log(path.join(one, './x'), path.normalize(one), path.dirname(one), path.basename(one, '.lua'), path.extname(one), path.resolve('/r', one));
    const { protocol, username, password, host, hostname, port, pathname, searchParams } = new URL('rediss://u:p@h:1/2?a=b');
    log(protocol, username, password, host, hostname, port, pathname, searchParams.get('a'), await failure(() => new URL('h')));`,
  'the process has clocks, events and an environment': `
    const start = process.hrtime(); const big = process.hrtime.bigint(); const { performance } = require('perf_hooks');
    const before = performance.now(); await new Promise((done) => setTimeout(done, 3));
    log(process.hrtime(start).length, process.hrtime(start)[1] > 0, process.hrtime.bigint() > big, performance.now() > before);
    log(process.uptime() > 0, typeof process.pid, typeof require('os').hostname(), require('process') === process, process.browser);
    process.once('own event', log); log(process.emit('own event', 1), process.emit('own event', 2));
    process.env.OWN_SETTING = 5; log(process.env.OWN_SETTING); delete process.env.OWN_SETTING; log(process.env.OWN_SETTING);
    log(typeof Date(), new Date() instanceof Date, new Date(5).constructor === Date, +new (class extends Date {})(7));`,
  'a global is also a variable, and a clone is deep': `
    log(typeof ownGlobal, global === globalThis, globalThis.setTimeout === setTimeout); globalThis.ownGlobal ??= 1;
    log(ownGlobal, global.ownGlobal); delete globalThis.ownGlobal; log(await failure(() => ownGlobal));
    const value = { list: [new Date(5)], map: new Map([[1, {}]]) }; value.self = value; const copy = structuredClone(value);
    log(copy.self === copy, copy.list, copy.map.get(1), copy.map.get(1) === value.map.get(1));`,
  'uuid and nanoid make ids': `
    const uuid = require('uuid'); const { nanoid, customAlphabet, urlAlphabet } = require('nanoid');
    for (const id of [uuid.v1(), uuid.v4(), uuid.v7()]) log(id.length, id[14], uuid.validate(id));
    log(/^[\\w-]{21}$/.test(nanoid()), nanoid(5).length, /^[ab]{9}$/.test(customAlphabet('ab', 9)()), urlAlphabet);`,
  'ms converts, and debug is silent': `
    const ms = require('ms'); const debug = require('debug')('own:lock');
    for (const one of ['30s', '1.5 Minutes', '2h', '100', '5ms', '-1d', '1w', '1y', 'soon', 999, 1500, 6e4, 1e9]) log(ms(one));
    log(await failure(() => ms('')), debug('%s', 1), debug.extend('x').namespace, Boolean(debug.enabled));`,
  'lodash merges options': `
    const _ = require('lodash'); const given = () => [{ a: 1, b: { c: 1 }, d: undefined }, { a: undefined, b: { e: 2 }, d: 3 }, null];
    log(_.defaults(...given()), _.merge(...given()), _.assign(...given()), _.defaults(undefined, { a: 1 }), _.cloneDeep(given()));
    for (const one of [null, undefined, 1, 1.5, '', 'a', [], {}, { a: 1 }, log])
      for (const name of 'Array Empty Function Integer Nil Number Object PlainObject String Undefined'.split(' ')) log(_['is' + name](one));
    const first = _.once((x) => x); log(first(1), first(2), _.get({ a: [{ b: 1 }] }, 'a[0].b'), _.get(null, 'a', 2), _.random(3, 3));`,
};
