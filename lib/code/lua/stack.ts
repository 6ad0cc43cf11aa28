// Moves texts and functions between JavaScript and Lua's stack. Numbers become text as in Lua 5.1.
import fengari, { type LuaFunction, type State } from 'fengari';
import { numberText } from './numbers.ts';

// Fengari is a CommonJS package, and Node does not find all of its named exports.
export const { lua, lauxlib, lualib, to_luastring: bytesOf } = fengari;

export type Functions = { readonly [name: string]: LuaFunction };

export function pushText(L: State, text: string): 1 {
  lua.lua_pushstring(L, bytesOf(text));
  return 1;
}

export function pushNumber(L: State, number: number): 1 {
  lua.lua_pushnumber(L, number);
  return 1;
}

/** If the value is a number, replaces it with its text. */
export function spellNumber(L: State, index: number): void {
  if (lua.lua_type(L, index) !== lua.LUA_TNUMBER) return;
  const place = lua.lua_absindex(L, index);
  pushText(L, numberText(lua.lua_tonumber(L, place)));
  lua.lua_replace(L, place);
}

/** Raises an error unless the value is a string or a number. */
export function textAt(L: State, index: number): string {
  spellNumber(L, index);
  lauxlib.luaL_checkstring(L, index);
  return lua.lua_tojsstring(L, index);
}

export function typeAt(L: State, index: number): string {
  const isUserdata = lua.lua_type(L, index) === lua.LUA_TLIGHTUSERDATA;
  return isUserdata ? 'userdata' : String.fromCharCode(...lauxlib.luaL_typename(L, index));
}

/** The field of a table, or null if it is not a string. */
export function textField(L: State, index: number, name: string): string | null {
  if (lua.lua_type(L, index) !== lua.LUA_TTABLE) return null;
  const text = lua.lua_getfield(L, index, bytesOf(name)) === lua.LUA_TSTRING ? lua.lua_tojsstring(L, -1) : null;
  lua.lua_pop(L, 1);
  return text;
}

/** Pops a value into the table below it. */
export function setField(L: State, name: string): void {
  lua.lua_setfield(L, -2, bytesOf(name));
}

/** Adds functions to the table on top. */
export function setFunctions(L: State, functions: Functions): void {
  for (const [name, fn] of Object.entries(functions)) {
    lua.lua_pushjsfunction(L, fn);
    setField(L, name);
  }
}

export function pushFunctions(L: State, functions: Functions): void {
  lua.lua_newtable(L);
  setFunctions(L, functions);
}

/** Raises a Lua error that begins with the place in the script. */
export function raise(L: State, message: string): never {
  lauxlib.luaL_where(L, 1);
  pushText(L, message);
  lua.lua_concat(L, 2);
  return lua.lua_error(L);
}
