// Calls that a lock may make, right ones and wrong ones. Each is an expression, and `client` is connected.

export type ClientSnippets = {
  /** Defines `open(options)`, which makes a client. It has `port` and `url`. */
  readonly setUp: string;
  readonly snippets: readonly string[];
};

/** All snippets have these. `all` takes the steps in turn, and `tried` gives an error as a result. */
export const prelude = `
  const LUA = "return {#KEYS, KEYS[1] or '', ARGV[1] or '', #ARGV}";
  const SHA = require('node:crypto').createHash('sha1').update(LUA).digest('hex');
  const tried = async (step) => { try { return await step(); } catch (error) { return error; } };
  const all = async (...steps) => { const seen = []; for (const one of steps) seen.push(await tried(one)); return seen; };
  const called = (start) => new Promise((resolve) => start((...args) => resolve(args)));
  const kinds = (object, names) => names.split(' ').map((name) => typeof object[name]);`;

/** Each client gets every one of these, so most are in the way of another client. */
const everyWay = [
  "all(() => client.set('k', 'A', 'PX', 90000, 'NX'), () => client.set('k', 'B', 'PX', 90000, 'NX'))",
  "all(() => client.set('k', 'A', { NX: true, PX: 90000 }), () => client.set('k', 'B', { NX: true, EX: 90 }))",
  "all(() => client.set('k', 'A', { nx: true, px: 90000 }), () => client.set('k', 'B', { nx: true, ex: 90 }))",
  "client.set('k', 'A', { condition: 'NX', expiration: { type: 'PX', value: 90000 } })",
  "all(() => client.set('k', 7), () => client.get('k'), () => client.set('k', { a: 1 }), () => client.get('k'))",
  "all(() => client.set('k', true), () => client.set('k', null), () => client.get('k'), () => client.get('none'))",
  "client.eval(LUA, 1, 'k', 'A')",
  "client.eval(LUA, ['k'], ['A', 5])",
  "client.eval(LUA, { keys: ['k'], arguments: ['A'] })",
  "all(() => client.set('a', '1'), () => client.set('b', '1'), () => client.del('a', 'b'), () => client.exists('b'))",
  "all(() => client.set('a', '1'), () => client.del(['a', 'b']), () => client.unlink('a'))",
  "all(() => client.set('k', 'A'), () => client.incr('k'), () => client.expire('k', 1.5), () => client.expire('k', 90))",
  "all(() => client.expire('k', 90, 'NX'), () => client.persist('k'), () => client.ttl('k'), () => client.ping())",
  "all(() => client.multi().set('k', '1').incr('k').get('k').exec(), () => client.publish('c', 'free'))",
  "client.multi().set('k', 'A').incr('k').exec()",
  "kinds(client, 'setnx setNX SETNX pexpire pExpire evalsha evalSha script scriptLoad unlock then watch pipeline call')",
  "kinds(client, 'defineCommand createScript status isOpen connect quit duplicate on hmset blpop zadd setAsync')",
];

const ioredis = [
  "open({ stringNumbers: true }).then((one) => all(() => one.setnx('k', 'A'), () => one.multi().setnx('k', 'B').eval(LUA, 0).exec()))",
  "all(() => client.set('k', 'A', ['PX', 90000], 'NX'), () => client.set(['k', 'B', 'NX']), () => client.setnx('k', 1))",
  "all(() => client.set('k', undefined), () => client.set('k', 'A', 'EX', undefined), () => client.get())",
  "all(() => client.hset('h', { a: 1 }), () => client.hset('h', new Map([['b', 2]])), () => client.hgetall('h'))",
  "all(() => client.hmset('h', { a: 1, b: [1, 2] }), () => client.hmget('h', 'a', 'c'), () => client.hgetall('none'))",
  "all(() => client.mset({ a: 1 }), () => client.msetnx(new Map([['a', 2]])), () => client.mget(['a', 'b']))",
  "all(() => client.call('SET', 'k', 1), () => client.send_command('get', ['k']), () => client.call('hgetall', 'h'))",
  "all(() => client.call('HGETALL', 'h'), () => client.set('k', Buffer.from('é')), () => client.getBuffer('k').then(String))",
  "all(() => called((done) => client.set('k', 'A', 'NX', done)), () => called((done) => client.incr('k', done)))",
  "client.call('get').catch((error) => [error instanceof Redis.ReplyError, error.name])",
  "all(() => client.evalsha(SHA, 1, 'k'), () => client.eval(LUA, 0), () => client.evalsha(SHA, 1, 'k', 'A'))",
  "all(() => client.script('exists', SHA), () => client.script('load', LUA), () => client.script('EXISTS', SHA, 'x'))",
  "all(() => client.script('LOAD', LUA), () => client.script('FLUSH'), () => client.evalsha(SHA, 0))",
  "client.defineCommand('drop', { numberOfKeys: 1, lua: LUA }), all(() => client.drop('k', 'A'), () => client.drop(['k'], 1))",
  "client.defineCommand('drop', { lua: LUA }), all(() => called((done) => client.drop(1, 'k', done)), () => client.multi().drop(0).exec())",
  "open({ keyPrefix: 'p:', scripts: { drop: { numberOfKeys: 1, lua: LUA } } }).then((one) => one.drop('k', 'A'))",
  "open({ keyPrefix: 'p:' }).then((one) => one.pipeline().mset('a', 1, 'b', 2).del('a', 'b').publish('c', 'm').eval(LUA, 1, 'k', 'A').exec())",
  "all(() => called((done) => client.multi().incr('k').exec(done)), () => client.multi([['incr', 'k'], ['hgetall', 'h']]).exec())",
  "all(() => client.pipeline().set('k', 'A').incr('k').exec(), () => client.pipeline().exec(), () => client.multi().exec())",
  "all(() => called((done) => client.pipeline().incr('k', done).exec()), () => called((done) => client.multi().incr('k', done).exec()))",
  "all(() => client.multi().get().exec(), () => client.pipeline([['get', 'k']]).length, () => client.multi().get('k').length)",
  "all(() => client.watch('k'), () => client.incr('k'), () => client.multi().del('k').exec(), () => client.unwatch())",
  "all(() => client.multi({ pipeline: false }), () => client.incr('k'), () => client.exec(), () => client.exec())",
  "all(() => client.call('multi'), () => client.incr('k'), () => client.call('exec'))",
  "all(() => client.status, () => client.connect(), () => client.quit(), () => called((done) => client.once('end', () => done())), () => client.get('k'), () => client.status)",
  "((one) => all(() => one.status, () => one.connect(), () => one.status, () => one.disconnect()))(new Redis({ host: '127.0.0.1', port, lazyConnect: true }))",
  "((one) => all(() => called((done) => one.once('ready', () => done())), () => one.get('k'), () => one.disconnect()))(client.duplicate({ lazyConnect: false }))",
  "all(() => client.subscribe('a', 'b'), () => client.unsubscribe('a'), () => client.unsubscribe())",
  '[Redis.default === Redis, Redis.Redis === Redis, client instanceof Redis, client instanceof Redis.Cluster, client.options.port === port]',
];

const nodeRedis = [
  "all(() => client.SET('k', 'A', { EX: 90, GET: true }), () => client.set('k', 'B', { XX: true, KEEPTTL: true }))",
  "all(() => client.set('k', 'A', { expiration: 'KEEPTTL' }), () => client.set('k', 'A', { PX: '90000', NX: false }))",
  "all(() => client.setNX('k', 'A'), () => client.SETNX('k', 'B'), () => client.setNX('k', 1), () => client.pExpire('k', 90000))",
  "all(() => client.setEx('k', 90, 'A'), () => client.pSetEx('k', 90000, 1), () => client.getSet('k', 'B'), () => client.getDel('k'))",
  "all(() => client.expireAt('k', new Date(4e12)), () => client.pExpireAt('k', 4e12), () => client.pTTL('k'), () => client.expire('k'))",
  "all(() => client.getEx('k', { PX: 9 }), () => client.getEx('k', { type: 'EX', value: 9 }), () => client.getEx('k', { PERSIST: true }))",
  "all(() => client.hSet('h', 'a', 1), () => client.hSet('h', { b: 2 }), () => client.hSet('h', new Map([['c', 3]])), () => client.hGetAll('h'))",
  "all(() => client.hIncrBy('h', 'a', 2), () => client.hExists('h', 'a'), () => client.hmGet('h', ['a', 'b']), () => client.hSetNX('h', 'a', 'x'), () => client.hDel('h', 'a'))",
  "all(() => client.mSet({ a: '1' }), () => client.mSetNX([['a', '2']]), () => client.mGet(['a', 'b']), () => client.incrBy('a', 2))",
  "all(() => client.eval(LUA, { keys: ['k'], arguments: [90000] }), () => client.eval(LUA, { arguments: ['A'] }), () => client.get(undefined))",
  "all(() => client.evalSha(SHA), () => client.scriptLoad(LUA), () => client.EVALSHA(SHA, { keys: ['k'] }), () => client.SCRIPT_EXISTS([SHA]))",
  "all(() => client.sendCommand(['SET', 'k', 'A', 'NX']), () => client.sendCommand(['pexpire', 'k', 5]))",
  "client.sendCommand(['GET']).catch((error) => [error instanceof redis.ErrorReply, error.name])",
  "all(() => client.watch('k'), () => client.incr('k'), () => client.multi().del('k').exec().catch((error) => [error instanceof redis.WatchError, error]), () => client.unwatch())",
  "all(() => client.MULTI().addCommand(['INCR', 'k']).hGetAll('h').EXEC(), () => client.multi().incr('k').execAsPipeline())",
  "client.multi().set('k', 'A').incr('k').exec().catch(({ replies, errorIndexes }) => [replies, errorIndexes])",
  `open({ keyPrefix: 'p:', scripts: { drop: redis.defineScript({ SCRIPT: LUA, NUMBER_OF_KEYS: 1, transformReply: (reply) => reply.join(),
     parseCommand(parser, key, id) { parser.pushKey(key); parser.push(id); } }) } })
   .then((one) => all(() => one.drop('k', 'A'), () => one.multi().drop('k', 'B').exec(), () => one.get('k'), () => one.sendCommand(['GET', 'k'])))`,
  "all(() => [client.isOpen, client.isReady], () => client.connect(), () => client.quit(), () => client.get('k'), () => client.isOpen)",
  "((one) => all(() => one.isOpen, () => called((done) => one.once('ready', () => done()).connect()), () => one.get('k'), () => one.destroy()))(client.duplicate())",
  "all(() => client.subscribe('a', () => {}), () => client.unsubscribe('a'))",
];

const upstash = [
  "all(() => client.set('k', 'A', { ex: '90', nx: true }), () => client.set('k', 'B', { xx: true, get: true, keepTtl: true }))",
  "all(...['7', '07', '1.50', '1e3', 'true', 'null', '\"A\"', '[1]', '', '12345678901234567890'].map((text) => () => client.getset('k', text)))",
  "all(() => client.setnx('k', 1), () => client.setex('k', 90, { a: 1 }), () => client.getex('k', { px: 90000 }), () => client.getdel('k'))",
  "all(() => client.hgetall('h'), () => client.hset('h', { a: 1, b: [2], c: 1.5 }), () => client.hgetall('h'), () => client.hmget('h', 'a', 'c', 'x'))",
  "all(() => client.mset({ a: 1 }), () => client.mget(['a', 'b']), () => client.hmget('h', 'a'), () => client.expire('a', 90, undefined))",
  "all(() => client.evalsha(SHA, ['k'], []), () => client.scriptLoad(LUA), () => client.evalsha(SHA, ['k'], [{ a: 1 }]), () => client.scriptExists(SHA))",
  "((script) => all(() => script.exec(['k'], ['A']), () => script.evalsha(['k'], [1]), () => script.sha1))(client.createScript(LUA))",
  "all(() => client.pipeline().set('k', 'A').incr('k').exec(), () => client.pipeline().exec(), () => client.pipeline().get('k').length())",
  "all(() => client.pipeline().set('k', 'A').incr('k').exec({ keepErrors: true }), () => client.exec(['SET', 'k', 5, 'GET']))",
  "open({ automaticDeserialization: false }).then((one) => all(() => one.set('k', 7), () => one.get('k')))",
];

export const clientSnippets: { readonly [name: string]: ClientSnippets } = {
  ioredis: {
    setUp: `const Redis = require('ioredis');
      const open = async (options) => { const one = new Redis({ host: '127.0.0.1', port, lazyConnect: true, ...options });
        closers.push(() => one.disconnect()); await one.connect(); return one; };`,
    snippets: [...everyWay, ...ioredis],
  },
  redis: {
    setUp: `const redis = require('redis');
      const open = (options) => { const one = redis.createClient({ socket: { host: '127.0.0.1', port }, ...options });
        closers.push(() => one.isOpen && one.destroy()); return one.connect(); };`,
    snippets: [...everyWay, ...nodeRedis],
  },
  '@upstash/redis': {
    setUp: `const { Redis } = require('@upstash/redis');
      const open = async (options) => new Redis({ url, token: 'test', responseEncoding: false, retry: false, ...options });`,
    snippets: [...everyWay, ...upstash],
  },
};
