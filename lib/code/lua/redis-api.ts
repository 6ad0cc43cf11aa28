// The table `redis` of a script, and the conversion between replies and Lua values. Source: redis.io, "Redis Lua API
// reference".

import { sha1 } from '@noble/hashes/legacy.js';
import type { State } from 'fengari';
import type { RedisValue } from '#lib/lock/index.ts';
import { allocate, end, refuse, spend } from './limits.ts';
import { numberText, truncated } from './numbers.ts';
import { bytesOf, type Functions, lua, pushText, setField, textField } from './stack.ts';

type Call = (words: readonly string[]) => RedisValue;

const stepsPerCommand = 200;
const maxDepth = 50;

export function redisFunctions(call: Call): Functions {
  const send = (L: State): RedisValue => {
    spend(L, stepsPerCommand);
    const words: string[] = [];
    for (let at = 1; at <= lua.lua_gettop(L); at += 1) {
      if (!lua.lua_isstring(L, at)) return { error: 'ERR Lua redis lib command arguments must be strings or integers' };
      const isNumber = lua.lua_type(L, at) === lua.LUA_TNUMBER;
      words.push(isNumber ? numberText(lua.lua_tonumber(L, at), 17) : lua.lua_tojsstring(L, at));
      allocate(L, words.at(-1)!.length);
    }
    if (words.length === 0) return { error: 'ERR Please specify at least one argument for this redis lib call' };
    try {
      return call(words);
    } catch (thrown) {
      return end(L, { thrown });
    }
  };
  const replyWith = (make: (text: string) => RedisValue) => (L: State) => {
    const isText = lua.lua_gettop(L) === 1 && lua.lua_type(L, 1) === lua.LUA_TSTRING;
    return pushReply(L, isText ? make(lua.lua_tojsstring(L, 1)) : { error: 'ERR wrong number or type of arguments' });
  };
  return {
    call(L) {
      const reply = send(L);
      pushReply(L, reply);
      return typeof reply === 'object' && reply !== null && 'error' in reply ? lua.lua_error(L) : 1;
    },
    pcall: (L) => pushReply(L, send(L)),
    status_reply: replyWith((ok) => ({ ok })),
    // The first of several words is the code of the error.
    error_reply: replyWith((text) => ({ error: text.replace(/^-?/, text.includes(' ') ? '' : 'ERR ') })),
    sha1hex(L) {
      const bytes = bytesOf(lua.lua_isstring(L, 1) ? lua.lua_tojsstring(L, 1) : '');
      spend(L, stepsPerCommand + Math.ceil(bytes.length / 4));
      return pushText(L, Array.from(sha1(bytes), (byte) => byte.toString(16).padStart(2, '0')).join(''));
    },
    log: () => 0,
    // Scripts for Redis before version 5 call this before they use TIME.
    replicate_commands(L) {
      lua.lua_pushboolean(L, true);
      return 1;
    },
  };
}

export function pushReply(L: State, reply: RedisValue): 1 {
  lua.lua_checkstack(L, 3);
  allocate(L, typeof reply === 'string' ? reply.length : 0);
  if (reply === null) lua.lua_pushboolean(L, false);
  else if (typeof reply === 'string') pushText(L, reply);
  else if (typeof reply === 'number') lua.lua_pushnumber(L, reply);
  else if ('ok' in reply || 'error' in reply) {
    lua.lua_newtable(L);
    pushReply(L, 'ok' in reply ? reply.ok : reply.error);
    setField(L, 'ok' in reply ? 'ok' : 'err');
  } else {
    lua.lua_newtable(L);
    for (const [at, part] of reply.entries()) {
      pushReply(L, part);
      lua.lua_rawseti(L, -2, at + 1);
    }
  }
  return 1;
}

/** The reply for the value on top. A number loses its fraction, and an array ends at its first nil. */
export function replyOnTop(L: State, depth = 0): RedisValue {
  if (depth > maxDepth) refuse(L, 'The Lua script returns a table that is nested too deeply.');
  const type = lua.lua_type(L, -1);
  allocate(L, type === lua.LUA_TSTRING ? lua.lua_rawlen(L, -1) : 0);
  if (type === lua.LUA_TSTRING) return lua.lua_tojsstring(L, -1);
  if (type === lua.LUA_TNUMBER) return truncated(lua.lua_tonumber(L, -1));
  if (type === lua.LUA_TBOOLEAN) return lua.lua_toboolean(L, -1) ? 1 : null;
  if (type !== lua.LUA_TTABLE) return null;
  lua.lua_checkstack(L, 2);
  const [error, ok] = ['err', 'ok'].map((name) => textField(L, -1, name)?.replace(/[\r\n]/g, ' '));
  allocate(L, (error ?? ok ?? '').length);
  if (error !== undefined) return { error };
  if (ok !== undefined) return { ok };
  const parts: RedisValue[] = [];
  while (lua.lua_rawgeti(L, -1, parts.length + 1) !== lua.LUA_TNIL) {
    parts.push(replyOnTop(L, depth + 1));
    lua.lua_pop(L, 1);
  }
  lua.lua_pop(L, 1);
  return parts;
}
