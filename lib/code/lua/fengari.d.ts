// The part of Fengari that we use. It is the C interface of Lua 5.3 (lua.org/manual/5.3, section 4), with the
// extensions from Fengari's README.
declare module 'fengari' {
  export type State = { readonly brand: 'lua_State' };
  /** Takes its arguments from the stack, pushes its results and returns their number. */
  export type LuaFunction = (L: State) => number;

  export function to_luastring(text: string): Uint8Array;

  export const lua: {
    readonly LUA_OK: number;
    readonly LUA_ERRRUN: number;
    readonly LUA_MULTRET: number;
    readonly LUA_MASKCOUNT: number;
    readonly LUA_REGISTRYINDEX: number;
    readonly LUA_RIDX_GLOBALS: number;
    readonly LUA_TNIL: number;
    readonly LUA_TBOOLEAN: number;
    readonly LUA_TLIGHTUSERDATA: number;
    readonly LUA_TNUMBER: number;
    readonly LUA_TSTRING: number;
    readonly LUA_TTABLE: number;
    readonly LUA_TFUNCTION: number;
    lua_absindex(L: State, index: number): number;
    lua_call(L: State, args: number, results: number): void;
    lua_checkstack(L: State, room: number): boolean;
    lua_concat(L: State, count: number): void;
    lua_error(L: State): never;
    lua_getfield(L: State, index: number, name: Uint8Array): number;
    lua_gettable(L: State, index: number): number;
    lua_gettop(L: State): number;
    lua_insert(L: State, index: number): void;
    lua_isnoneornil(L: State, index: number): boolean;
    lua_isstring(L: State, index: number): boolean;
    lua_newtable(L: State): void;
    lua_next(L: State, index: number): number;
    lua_pcall(L: State, args: number, results: number, handler: number): number;
    lua_pop(L: State, count: number): void;
    lua_pushboolean(L: State, value: boolean): void;
    lua_pushjsclosure(L: State, fn: LuaFunction, upvalues: number): void;
    lua_pushjsfunction(L: State, fn: LuaFunction): void;
    lua_pushlightuserdata(L: State, value: unknown): void;
    lua_pushnil(L: State): void;
    lua_pushnumber(L: State, value: number): void;
    lua_pushstring(L: State, bytes: Uint8Array): void;
    lua_pushvalue(L: State, index: number): void;
    lua_rawgeti(L: State, index: number, key: number): number;
    lua_rawlen(L: State, index: number): number;
    lua_rawset(L: State, index: number): void;
    lua_rawseti(L: State, index: number, key: number): void;
    lua_remove(L: State, index: number): void;
    lua_replace(L: State, index: number): void;
    lua_setfield(L: State, index: number, name: Uint8Array): void;
    lua_sethook(L: State, hook: (L: State) => void, mask: number, count: number): void;
    lua_setmetatable(L: State, index: number): void;
    lua_settop(L: State, index: number): void;
    lua_toboolean(L: State, index: number): boolean;
    lua_tocfunction(L: State, index: number): LuaFunction;
    lua_tojsstring(L: State, index: number): string;
    lua_tonumber(L: State, index: number): number;
    lua_toproxy(L: State, index: number): (L: State) => void;
    lua_tostring(L: State, index: number): Uint8Array;
    lua_type(L: State, index: number): number;
    lua_upvalueindex(index: number): number;
  };

  export const lauxlib: {
    luaL_checkany(L: State, index: number): void;
    luaL_checknumber(L: State, index: number): number;
    luaL_checkstring(L: State, index: number): Uint8Array;
    luaL_checktype(L: State, index: number, type: number): void;
    luaL_loadbufferx(L: State, source: Uint8Array, size: number, name: Uint8Array, mode: Uint8Array): number;
    luaL_newstate(): State;
    luaL_optnumber(L: State, index: number, otherwise: number): number;
    luaL_typename(L: State, index: number): Uint8Array;
    luaL_where(L: State, level: number): void;
  };

  export const lualib: { readonly [name in 'luaopen_base' | 'luaopen_string' | 'luaopen_table']: LuaFunction };
}
