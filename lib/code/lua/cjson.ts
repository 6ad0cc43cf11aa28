// The cjson library of Redis. Fields are written in the order in which they were added; in Redis, the order is that of
// a hash table.
import type { State } from 'fengari';
import { allocate, refuse } from './limits.ts';
import { numberText } from './numbers.ts';
import { type Functions, lauxlib, lua, pushText, raise, textAt, typeAt } from './stack.ts';

const maxDepth = 50;

export const cjsonFunctions: Functions = {
  encode(L) {
    lauxlib.luaL_checkany(L, 1);
    lua.lua_settop(L, 1);
    const text = encodeTop(L, 0);
    allocate(L, text.length);
    return pushText(L, text);
  },
  decode(L) {
    const text = textAt(L, 1);
    allocate(L, text.length);
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch {
      raise(L, 'Expected value but found invalid token');
    }
    pushJson(L, value, 0);
    return 1;
  },
};

export function pushNull(L: State): void {
  lua.lua_pushlightuserdata(L, null);
}

/** Pops the value. */
function encodeTop(L: State, depth: number): string {
  enter(L, depth);
  const type = typeAt(L, -1);
  let text = 'null';
  if (type === 'table') text = encodeTable(L, depth);
  else if (type === 'string') text = quoted(textAt(L, -1));
  else if (type === 'boolean') text = String(lua.lua_toboolean(L, -1));
  else if (type === 'function') raise(L, 'Cannot serialise function: type not supported');
  else if (type === 'number') {
    if (!Number.isFinite(lua.lua_tonumber(L, -1))) raise(L, 'Cannot serialise number: must not be NaN or Inf');
    text = textAt(L, -1);
  }
  allocate(L, text.length);
  lua.lua_pop(L, 1);
  return text;
}

function encodeTable(L: State, depth: number): string {
  const fields = new Map<string | number, string>();
  for (lua.lua_pushnil(L); lua.lua_next(L, -2);) {
    if (!lua.lua_isstring(L, -2)) raise(L, `Cannot serialise ${typeAt(L, -2)}: table key must be a number or string`);
    const key = typeAt(L, -2) === 'number' ? lua.lua_tonumber(L, -2) : lua.lua_tojsstring(L, -2);
    allocate(L, String(key).length);
    fields.set(key, encodeTop(L, depth + 1));
  }
  const keys = [...fields.keys()];
  if (keys.length === 0 || !keys.every((key) => Number.isInteger(key) && Number(key) >= 1)) {
    const name = (key: string | number) => quoted(typeof key === 'number' ? numberText(key) : key);
    return `{${keys.map((key) => `${name(key)}:${fields.get(key)}`).join(',')}}`;
  }
  const length = Math.max(...(keys as number[]));
  if (length > 10 && length > 2 * keys.length) raise(L, 'Cannot serialise table: excessively sparse array');
  return `[${Array.from({ length }, (_, at) => fields.get(at + 1) ?? 'null').join(',')}]`;
}

function quoted(text: string): string {
  return JSON.stringify(text).replaceAll('/', '\\/');
}

function pushJson(L: State, value: unknown, depth: number): void {
  enter(L, depth);
  if (value === null) pushNull(L);
  else if (typeof value === 'string') pushText(L, value);
  else if (typeof value === 'number') lua.lua_pushnumber(L, value);
  else if (typeof value === 'boolean') lua.lua_pushboolean(L, value);
  else {
    lua.lua_newtable(L);
    for (const [key, part] of Object.entries(value as object)) {
      pushJson(L, Array.isArray(value) ? Number(key) + 1 : key, depth);
      pushJson(L, part, depth + 1);
      lua.lua_rawset(L, -3);
    }
  }
}

function enter(L: State, depth: number): void {
  if (depth > maxDepth) refuse(L, 'The Lua script has JSON that is nested too deeply.');
  allocate(L, 0);
  lua.lua_checkstack(L, 4);
}
