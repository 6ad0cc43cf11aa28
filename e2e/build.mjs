// Builds the site for the end-to-end tests.
import path from 'node:path';
import { prepareSite } from '../lib/node/command/prepare.mjs';
import { root } from '../lib/node/command/settings.mjs';

process.env.DATABASE_URL = `file:${path.join(root, 'test-results', 'build', 'site.db')}`;
prepareSite({ production: true });
