// Builds the globals that a script sees. All scripts share them, so a script reaches them only through read-only views,
// and it has none of the functions that could get around a view.
import type { LuaFunction, State } from 'fengari';
import { baseFunctions, mathFunctions, tableFunctions } from './builtins.ts';
import { cjsonFunctions, pushNull } from './cjson.ts';
import { JOIN } from './dialect.ts';
import { refuse } from './limits.ts';
import {
  type Functions,
  lua,
  lualib,
  pushFunctions,
  pushNumber,
  pushText,
  raise,
  setField,
  setFunctions,
  textAt,
} from './stack.ts';
import { makeJoin, stringFunctions } from './strings.ts';

/** What Redis has and we do not. Any other unknown name is nil or an error, as in Redis. */
const missing: { readonly [library: string]: string } = {
  _G: 'bit cmsgpack collectgarbage coroutine gcinfo getmetatable load loadstring os rawget rawset setmetatable struct',
  string: 'dump gfind',
  table: 'foreach foreachi maxn setn',
  math: 'acos asin atan atan2 cos cosh deg frexp ldexp mod rad random randomseed sin sinh tan tanh',
  redis: 'REDIS_VERSION REDIS_VERSION_NUM acl_check_cmd breakpoint debug set_repl setresp',
  cjson: 'decode_invalid_numbers encode_invalid_numbers encode_number_precision encode_sparse_array new',
};

/** Installs the view of the globals, and leaves the table behind it on the stack. */
export function installGlobals(L: State, redis: Functions): void {
  pushAdapted(L, lualib.luaopen_base, baseFunctions);
  const library = (name: string) => {
    pushView(L, name);
    lua.lua_remove(L, -2);
    setField(L, name);
  };

  pushAdapted(L, lualib.luaopen_string, stringFunctions);
  // The methods of strings must be ours too.
  pushText(L, '');
  lua.lua_newtable(L);
  lua.lua_pushvalue(L, -3);
  setField(L, '__index');
  lua.lua_setmetatable(L, -2);
  lua.lua_pop(L, 1);
  library('string');

  pushAdapted(L, lualib.luaopen_table, tableFunctions);
  library('table');

  pushFunctions(L, mathFunctions);
  setNumbers(L, { huge: Infinity, pi: Math.PI });
  library('math');

  pushFunctions(L, cjsonFunctions);
  pushNull(L);
  setField(L, 'null');
  library('cjson');

  pushFunctions(L, redis);
  setNumbers(L, { LOG_DEBUG: 0, LOG_VERBOSE: 1, LOG_NOTICE: 2, LOG_WARNING: 3 });
  library('redis');

  lua.lua_newtable(L);
  pushFunctions(L, { __concat: makeJoin(), __newindex: refuseWrite });
  lua.lua_setmetatable(L, -2);
  setField(L, JOIN);

  pushText(L, 'Lua 5.1');
  setField(L, '_VERSION');
  pushView(L, '_G');
  lua.lua_pushvalue(L, -1);
  lua.lua_rawseti(L, lua.LUA_REGISTRYINDEX, lua.LUA_RIDX_GLOBALS);
  setField(L, '_G');
}

/** Pushes a new table with our version of one of Fengari's libraries. */
function pushAdapted(L: State, open: LuaFunction, adapt: (L: State) => Functions): void {
  lua.lua_pushjsfunction(L, open);
  lua.lua_call(L, 0, 1);
  const functions = adapt(L);
  lua.lua_pop(L, 1);
  pushFunctions(L, functions);
}

function setNumbers(L: State, numbers: { readonly [name: string]: number }): void {
  for (const [name, number] of Object.entries(numbers)) {
    pushNumber(L, number);
    setField(L, name);
  }
}

/** Pushes a read-only view of the table on top. */
function pushView(L: State, library: string): void {
  const isGlobal = library === '_G';
  const lacking = new Set(missing[library]!.split(' '));
  pushFunctions(L, {
    __index(L) {
      const name = lua.lua_isstring(L, 2) ? textAt(L, 2) : '?';
      if (lacking.has(name)) refuse(L, `This Lua does not support ${isGlobal ? name : `${library}.${name}`}.`);
      return isGlobal ? raise(L, `Script attempted to access nonexistent global variable '${name}'`) : 0;
    },
  });
  lua.lua_setmetatable(L, -2);
  lua.lua_newtable(L);
  lua.lua_newtable(L);
  setFunctions(L, { __newindex: refuseWrite });
  lua.lua_pushvalue(L, -3);
  setField(L, '__index');
  lua.lua_setmetatable(L, -2);
}

function refuseWrite(L: State): never {
  return raise(L, 'Attempt to modify a readonly table');
}
