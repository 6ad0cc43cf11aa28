import vm from 'node:vm';
import { build } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { NeedsClock } from '#lib/lock/index.ts';
import { luaDefines } from './bundle-options.ts';
import { simulatedRedis } from './redis.fixture.ts';
import { scriptArgs, scriptReplies, withoutScriptName } from './scripts.fixture.ts';

const run = (script: string, redis = simulatedRedis()) =>
  withoutScriptName(redis.send('A', [['EVAL', script, '0', ...scriptArgs]]));

test.each(scriptReplies)('answers as Redis does: %s', (script, reply) => {
  expect(run(script)).toEqual(reply);
});

test('a script computes a date from TIME, and needs a clock for it even inside pcall', () => {
  const script = "local _, t = pcall(redis.call, 'time') return tonumber(t[1]) * 1000 + math.floor(t[2] / 1000) .. ''";
  expect(run(script, simulatedRedis({ epoch: 1_700_000_000_123 }))).toBe('1700000000123');
  expect(() => run(script)).toThrow(NeedsClock);
  expect(run('return 1')).toBe(1);
});

describe('one sentence says what is unsupported', () => {
  test.each([
    ['local a = 1\nif a = 2 then end', "Line 2 of the Lua script has a syntax error: 'then' expected near '='."],
    ['\n\nreturn 1 2', "Line 3 of the Lua script has a syntax error: <eof> expected near '2'."],
    ['return 7 // 2', 'Line 1 of the Lua script has a syntax error: the Lua 5.1 of Redis has no such operator.'],
    ["pcall(redis.call, 'zadd', 'k', 1, 'a') return 1", 'This Redis does not support the command ZADD.'],
    ["redis.pcall('set', 'k', 1, 'ifne', 2) return 1", 'This Redis does not support SET with IFNE.'],
    ['pcall(function() return math.random() end) return 1', 'This Lua does not support math.random.'],
    ["return loadstring('return 1')()", 'This Lua does not support loadstring.'],
    ["return ('%q'):format('a')", 'This Lua does not support %q in string.format.'],
    [`return ${'('.repeat(500)}`, 'The Lua script is nested too deeply.'],
  ])('case %#', (script, unsupported) => {
    expect(run(script)).toEqual({ unsupported });
  });

  test.each([
    'while true do end',
    'while true do pcall(function() while true do end end) end',
    'while true do xpcall(error, function() while true do end end) end',
    'local function f() return 1 + f() end return f()',
    'local function f(...) return f(1, ...) end return f()',
    "while true do redis.call('incr', 'n' .. redis.call('incr', 'n')) end",
    "return string.rep('x', 1e9)",
    "return string.rep('', 1e9)",
    "local s = 'x' while true do s = s .. s end",
    "local s = 'x' while true do s = table.concat({s, s}) end",
    "local s = 'x' while true do s = s:gsub('.', '%0%0') end",
    "local s = 'x' while true do s = ('%s%s'):format(s, s) end",
    'local s = {} while true do s = {cjson.encode(s), cjson.encode(s)} end',
    'local t = {} while true do t[#t + 1] = {} end',
    'local t = {} while true do table.insert(t, 1, 0) end',
    'table.insert({}, -2e9, 0) table.remove({}, -2e9)',
    'return unpack({}, 1, 1e9)',
    "local s = ('1'):rep(16000) while true do local n = s + 0 end",
    "return ('a'):rep(300):find('.-.-.-.-.-b')",
    'local t = {} t[1] = t return t',
    'local t = {} for i = 1, 40 do t = {t, t} end return t',
    'local t = {} for i = 1, 40 do t = {t, t} end return cjson.encode(t)',
  ])('for a script that passes its limits: %s', { tags: 'slow' }, (script) => {
    expect(run(script)).toEqual({ unsupported: expect.stringMatching(/^The Lua script .*\.$/) });
    expect(run("return 1 .. 'a'")).toBe('1a');
  });
});

test('a script cannot leave anything for the next one', () => {
  const attempts = [
    'left = 1',
    'string.left = 1',
    'table.insert(math, 1)',
    '_ENV = {left = 1}',
    '__join.left = 1',
    "rawset(_G, 'left', 1)",
    "getmetatable('').__index.left = 1",
    'setmetatable(_G, nil) left = 1',
    'KEYS.left = 1',
    "local s = nil .. 'left'",
  ];
  const look =
    "return {pcall(function() return left end), string.left or math[1] or __join.left or KEYS.left or 1 .. ''}";
  for (const attempt of attempts) {
    run(attempt);
    expect(run(look), attempt).toEqual([null, '1']);
  }
});

test('the bundle for a worker runs without Node and without code from strings', { tags: 'slow' }, async () => {
  const contents = `import { runScript } from './run-script.ts';
    self.reply = runScript("return redis.call('get', KEYS[1]) .. 10 / 2", ['k'], [], (words) => words.join());`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const { outputFiles } = await build({ stdin, define: luaDefines, bundle: true, write: false });
  const worker = vm.createContext({}, { codeGeneration: { strings: false } });
  vm.runInContext(`var WorkerGlobalScope = Object, self = {}; ${outputFiles[0]!.text}`, worker);
  expect(worker.self.reply).toBe('get,k5');
});
