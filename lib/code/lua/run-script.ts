// Runs the Lua scripts of EVAL for the engine's Redis. A search calls it thousands of times, so there is one Lua state,
// and each script is compiled once.
import type { State } from 'fengari';
import type { RedisValue, RunScript } from '#lib/lock/index.ts';
import { makeMemo } from '#lib/memo.ts';
import { syntaxSentence, translate } from './dialect.ts';
import { installGlobals } from './globals.ts';
import { maxBytes, startCounting, stopOf } from './limits.ts';
import { pushReply, redisFunctions, replyOnTop } from './redis-api.ts';
import { bytesOf, lauxlib, lua, pushText, setField, textField } from './stack.ts';

/** `size` is the largest value that the script has from the start. */
type Compiled = { readonly push: (L: State) => void; readonly size: number } | { readonly unsupported: string };

const compiled = makeMemo<Compiled>(200);
/** The bottom of its stack holds the table of globals. */
let state: State | null = null;
let currentCall: Parameters<RunScript>[3];

export const runScript: RunScript = (source, keys, args, call) => {
  if (source.length > maxBytes) return { unsupported: `The Lua script is longer than ${maxBytes / 1024} kB.` };
  state ??= newState();
  const L = state;
  lua.lua_settop(L, 1);
  const script = compiled(source, () => compile(L, source));
  if ('unsupported' in script) return script;

  currentCall = call;
  startCounting(L, script.size);
  let reply: RedisValue = null;
  lua.lua_pushjsfunction(L, describeError);
  lua.lua_pushjsfunction(L, () => {
    for (const [name, words] of [['KEYS', keys] as const, ['ARGV', args] as const]) {
      pushReply(L, words);
      setField(L, name);
    }
    script.push(L);
    lua.lua_call(L, 0, 1);
    reply = replyOnTop(L);
    return 0;
  });
  lua.lua_pushvalue(L, 1);
  const status = lua.lua_pcall(L, 1, 0, -3);

  const stop = stopOf();
  if (stop && 'thrown' in stop) throw stop.thrown;
  if (stop) return stop;
  if (status === lua.LUA_OK) return reply;
  return status === lua.LUA_ERRRUN
    ? { error: lua.lua_tojsstring(L, -1) }
    : { unsupported: 'This Lua cannot run the script.' };
};

function newState(): State {
  const L = lauxlib.luaL_newstate();
  installGlobals(
    L,
    redisFunctions((words) => currentCall(words)),
  );
  return L;
}

function compile(L: State, source: string): Compiled {
  const { text, size } = translate(source);
  const bytes = bytesOf(text);
  const status = lauxlib.luaL_loadbufferx(L, bytes, bytes.length, bytesOf('@user_script'), bytesOf('t'));
  if (status === lua.LUA_OK) return { push: lua.lua_toproxy(L, -1), size };
  return { unsupported: syntaxSentence(lua.lua_isstring(L, -1) ? lua.lua_tojsstring(L, -1) : '') };
}

/** Words an error as Redis does, but without the hash of the script. */
function describeError(L: State): number {
  const message =
    textField(L, 1, 'err') ?? `ERR ${lua.lua_isstring(L, 1) ? lua.lua_tojsstring(L, 1) : 'unknown error'}`;
  // Level 1 has no line if it is a function of the library.
  const places = [1, 2].map((level) => {
    lauxlib.luaL_where(L, level);
    return /^user_script:\d+/.exec(lua.lua_tojsstring(L, -1))?.[0];
  });
  const place = places.find(Boolean);
  return pushText(L, `${message.replace(/[\r\n]/g, ' ')}${place ? ` script: on @${place}.` : ''}`);
}
