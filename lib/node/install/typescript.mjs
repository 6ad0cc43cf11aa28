// Lets Node run the project's TypeScript: node --import ./lib/node/install/typescript.mjs FILE
import { registerHooks } from 'node:module';
import * as hooks from './typescript-hooks.mjs';

registerHooks(hooks);
// An error names the line of the TypeScript file.
process.setSourceMapsEnabled(true);
