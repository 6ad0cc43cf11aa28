// Node calls these for each import. Its own type stripping would not do, since it cannot read JSX.
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'oxc-transform';

/**
 * Tests also import parts of the server, which have modules that only Next provides.
 *
 * @type {import('node:module').ResolveHookSync}
 */
export function resolve(specifier, context, next) {
  if (specifier === 'server-only') return { url: 'data:text/javascript,', shortCircuit: true };
  if (specifier === 'next/headers') return next('#lib/node/server/request/next-headers.fixture.ts', context);
  // These are compiled to CommonJS, and only a bundler finds their default export.
  if (specifier.startsWith('next-auth/providers/') && [...context.conditions].includes('import')) {
    const file = JSON.stringify(new URL(`../../../node_modules/${specifier}.js`, import.meta.url));
    const source = `import all from ${file}; export default all.default;`;
    return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
  }
  // Most imports name a TypeScript file by its relative path. Node would also look for links and for a package.json.
  if (/^\.\.?\/.*\.tsx?$/.test(specifier) && context.parentURL?.startsWith('file:')) {
    const url = new URL(specifier, context.parentURL);
    if (existsSync(url)) return { url: url.href, shortCircuit: true };
  }
  // Next has no `exports` in its package.json, so Node needs the name of the file.
  return next(/^next\/[\w-]+$/.test(specifier) ? `${specifier}.js` : specifier, context);
}

/** @type {import('node:module').LoadHookSync} */
export function load(url, context, next) {
  // Vitest adds a query to the address of a test file.
  const address = url.replace(/\?.*/, '');
  // Playwright compiles its tests itself, or it would name the wrong lines.
  if (!/\.tsx?$/.test(address) || address.endsWith('.e2e.ts')) return next(url, context);
  const file = fileURLToPath(address);
  const { code, map, errors } = transformSync(file, readFileSync(file, 'utf8'), { sourcemap: true });
  if (errors.length > 0) throw new SyntaxError(`${file}: ${errors[0]?.message}`);
  const inline = Buffer.from(JSON.stringify(map)).toString('base64');
  const source = `${code}\n//# sourceMappingURL=data:application/json;base64,${inline}`;
  return { format: 'module', shortCircuit: true, source };
}
