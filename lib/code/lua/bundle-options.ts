/**
 * The `define` that esbuild needs to bundle `runScript` for a web worker. Fengari reads its settings from `process`,
 * and requires Node's modules unless that is undefined.
 */
export const luaDefines = { process: 'undefined', 'process.env.FENGARICONF': 'undefined' };
