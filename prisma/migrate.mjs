import '../lib/node/install/typescript.mjs';

await import('../lib/node/cli/migrate/main.ts');
