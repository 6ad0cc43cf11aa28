// Lets Node run the project's TypeScript: node --import ./lib/node/install/typescript.mjs FILE
import { register } from 'node:module';

register('./typescript-hooks.mjs', import.meta.url);
// An error names the line of the TypeScript file.
process.setSourceMapsEnabled(true);
