// Lets Node run the project's TypeScript: node --import ./lib/node/install/typescript.mjs FILE
import module from 'node:module';

// Older versions of Node need a second thread for this, which costs a quarter of a second.
// @ts-expect-error The types are those of Node 20.
if (Number.parseInt(process.versions.node, 10) >= 24) module.registerHooks(await import('./typescript-hooks.mjs'));
else module.register('./typescript-hooks.mjs', import.meta.url);
// An error names the line of the TypeScript file.
process.setSourceMapsEnabled(true);
