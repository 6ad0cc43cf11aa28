// Scripts whose result differs between Lua 5.1 and 5.3, or that use what Redis adds, with the reply of Redis 7.0. A
// unit test holds `runScript` to these replies, and a conformance test holds a real server to them.
import type { RedisReply } from '#lib/lock/index.ts';

export const scriptArgs = ['1700000000123', '30000', 'héllo'];

/** An error is given up to the name of the script, since Redis has its hash there. */
export function withoutScriptName(reply: RedisReply): RedisReply {
  if (reply === null || typeof reply !== 'object' || 'unsupported' in reply) return reply;
  return 'error' in reply
    ? { error: reply.error.replace(/ script: (\w{40}, )?on @/, ' @') }
    : reply.map(withoutScriptName);
}

const failure = (message: string, line = 1) => ({ error: `${message} @user_script:${line}.` });
const readOnly = failure('ERR user_script:1: Attempt to modify a readonly table');
const unknown = (name: string) =>
  failure(`ERR user_script:1: Script attempted to access nonexistent global variable '${name}'`);

export const scriptReplies: readonly (readonly [script: string, reply: RedisReply])[] = [
  ["return {redis.sha1hex(''), #redis.sha1hex(ARGV[3])}", ['da39a3ee5e6b4b0d3255bfef95601890afd80709', 40]],
  ['return tonumber(ARGV[1]) + ARGV[2]', 1_700_000_030_123],
  ["return {tonumber('1700000000') * 1000, 100000 * 100000, 0x10000 * 0x10000}", [1.7e12, 1e10, 2 ** 32]],
  ['return {math.floor(1700000000.5) * math.ceil(999.5), math.max(1, ARGV[2]), math.min(2, 3)}', [1.7e12, 30_000, 2]],
  [
    "return {10/2 .. '', 1 .. 2 .. 3, 'at ' .. ARGV[1] + 1, 7/2 .. '', #ARGV .. ''}",
    ['5', '123', 'at 1700000000124', '3.5', '3'],
  ],
  [
    'return {tostring(10/2), tostring(1e14), tostring(ARGV[1] * 1000), tostring(0.1 + 0.2)}',
    ['5', '1e+14', '1.700000000123e+15', '0.3'],
  ],
  [
    'return {tostring(1/0), tostring(1e-5), tostring(nil), tostring(false), tostring(2^31)}',
    ['inf', '1e-05', 'nil', 'false', '2147483648'],
  ],
  [
    "return {tonumber('x') == nil, tonumber(false) == nil, tonumber(' 12 '), tonumber('ff', 16), tonumber('1e3')}",
    [1, 1, 12, 255, 1000],
  ],
  ['return {3.99, -3.99, -0.5, 7 % 3, -7 % 3, ARGV[1] % 1000, 2^53}', [3, -3, 0, 1, 2, 123, 2 ** 53]],
  [
    "return string.format('%d %d %s %5.2f %05d %-3s| %x %g %%', ARGV[1] + 0, 2.9, 10/2, 1.5, -42, 'a', 255, 1e5)",
    '1700000000123 2 5  1.50 -0042 a  | ff 100000 %',
  ],
  [
    "return string.format('%.0f %.0f %.0f %.3d %e', ARGV[1] * 1000, 2.5, 3.5, 7, 1500)",
    '1700000000123000 2 4 007 1.500000e+03',
  ],
  [
    "return {string.sub(ARGV[1] + 0, 1, 10), string.len(100), ('abcde'):sub(5/2), ('ab'):rep(2), #ARGV[3], ARGV[3]}",
    ['1700000000', 3, 'bcde', 'abab', 6, 'héllo'],
  ],
  ["return {string.match('a-b:17', '^([^:]+):(%d+)$')}", ['a-b', '17']],
  [
    "return {string.match('123e4567-e89b-12d3-a456-426614174000|1700000000123|1', '(.+)|(.+)|(.+)')}",
    ['123e4567-e89b-12d3-a456-426614174000', '1700000000123', '1'],
  ],
  ["local t = {} for w in ('a,b'):gmatch('[^,]+') do t[#t + 1] = w:upper() end return t", ['A', 'B']],
  [
    "return {(('1 2'):gsub('%d', function(d) return d * 2 end)), (('a'):gsub('a', {a = 1})), ('a.b'):find('.', 1, true)}",
    ['2 4', '1', 2, 2],
  ],
  [
    "return {'1..2 // 3', [[4 .. 5]], [==[]] 6]==], 'a\\%\\x\\65\\''} -- 7 & 8",
    ['1..2 // 3', '4 .. 5', ']] 6', "a%xA'"],
  ],
  ['--[[ 1 // 2\n]] local goto, _ENV, x1 = 1, 2, 3 return {goto, _ENV, x1, .5e1, _VERSION}', [1, 2, 3, 5, 'Lua 5.1']],
  ["local t = {} for i = 1, 3 do table.insert(t, i) end table.remove(t, 1) return table.concat(t, ',')", '2,3'],
  ['local t = {3, 1, 2} table.sort(t) table.insert(t, 1, 0) return {table.getn(t), unpack(t, 2)}', [4, 1, 2, 3]],
  ["local function f(...) return select('#', ...), select(2, ...) end return {f(7, 8)}", [2, 8]],
  [
    'local n = 0 for i, v in ipairs({4, 5}) do n = n + i * v end for _, v in pairs({a = 1}) do n = n + v end return n',
    15,
  ],
  ['return {1, true, false, {2}, nil, 3}', [1, 1, null, [2]]],
  ['return', null],
  [
    "return {redis.call('get', 'missing') == false, redis.call('set', 'k', 1).ok, redis.call('ping')}",
    [1, 'OK', 'PONG'],
  ],
  ["redis.call('set', 'k', ARGV[1] * 1000) return redis.call('get', 'k')", '1700000000123000'],
  ["redis.call('set', 'k', 0.1) return redis.call('get', 'k')", '0.10000000000000001'],
  ["return redis.call('set', 'k', 'v', 'PX', ARGV[2] / 2)", 'OK'],
  [
    "local ms = 15 / 2\nreturn redis.call('set', 'k', 'v', 'PX', ms)",
    failure('ERR value is not an integer or out of range', 2),
  ],
  ["return redis.pcall('set', 'k', 'v', 'PX', 0)", { error: "ERR invalid expire time in 'set' command" }],
  ["return {pcall(redis.call, 'set', 'k', 'v', 'NO')}", [null, 'ERR syntax error']],
  ["return {xpcall(function() error('no', 0) end, function(e) return e .. '!' end)}", [null, 'no!']],
  ["return redis.call('get')", failure('ERR Wrong number of args calling Redis command from script')],
  ["return redis.call('get', KEYS[1])", failure('ERR Lua redis lib command arguments must be strings or integers')],
  ['return redis.call()', failure('ERR Please specify at least one argument for this redis lib call')],
  ["return redis.call('watch', 'k')", failure('ERR This Redis command is not allowed from script')],
  [
    "return {redis.error_reply('busy'), redis.error_reply('LOCKED by A'), {err = 'no'}}",
    [{ error: 'ERR busy' }, { error: 'LOCKED by A' }, { error: 'no' }],
  ],
  ["redis.replicate_commands() redis.log(redis.LOG_DEBUG, 'x') return redis.status_reply('FINE')", 'FINE'],
  ["error('not mine')", failure('ERR user_script:1: not mine')],
  ["error({err = 'MINE not'})", failure('MINE not')],
  ["assert(false, 'not mine')", failure('ERR user_script:1: not mine')],
  ['return 1 < ARGV[2]', failure('ERR user_script:1: attempt to compare number with string')],
  ["return 'a' .. redis.call('get', 'missing')", failure('ERR user_script:1: attempt to concatenate a boolean value')],
  ['owner = 1', readOnly],
  ['redis = nil', readOnly],
  ['string.len = nil', readOnly],
  ['_G.owner = 1', readOnly],
  ['return owner', unknown('owner')],
  ['return io', unknown('io')],
  ["return require('os')", unknown('require')],
  ['return {table.unpack == nil, math.tointeger == nil}', [1, 1]],
  [
    "return {cjson.encode({at = ARGV[1] + 0}), cjson.encode({1, 'a/b', true}), cjson.encode({})}",
    ['{"at":1700000000123}', '[1,"a\\/b",true]', '{}'],
  ],
  [
    'local v = cjson.decode(\'{"id":"A","n":[1,null]}\') return {v.id, v.n[1] .. "", v.n[2] == cjson.null}',
    ['A', '1', 1],
  ],
  ["return (pcall(cjson.decode, 'A1'))", null],
];
