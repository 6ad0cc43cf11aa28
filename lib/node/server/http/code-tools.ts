// The files that only the pages with code load, and their types. `app/code-tools` makes them.
import 'server-only';

const script = 'text/javascript; charset=utf-8';

export const codeTools = { 'editor.js': script, 'worker.js': script, 'quickjs.wasm': 'application/wasm' } as const;
export type CodeTool = keyof typeof codeTools;

export const codeWorkerPath = '/code-tools/worker.js';
