// Next.js settings. Few on purpose: content is evaluated by our own loader, so no MDX plugin has to be named here.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { securityHeaders } from './lib/node/security-headers.mjs';

const { version } = JSON.parse(readFileSync(new URL('./package.json', import.meta.url), 'utf8'));

/**
 * Asks the browser to compile the framework's files while they arrive, beside the page. Without this, a phone compiles them function
 * by function and blocks a lesson for about 120 ms longer. Other browsers read a comment.
 * Source: https://v8.dev/blog/explicit-compile-hints
 * @param {string} distDir
 */
function compileAhead(distDir) {
  const { rootMainFiles } = JSON.parse(readFileSync(join(distDir, 'build-manifest.json'), 'utf8'));
  for (const name of rootMainFiles) {
    const file = join(distDir, name);
    writeFileSync(file, `//# allFunctionsCalledOnLoad\n${readFileSync(file, 'utf8')}`);
  }
}

/** @type {import('next').NextConfig} */
export default {
  // What `npm pack` ships; lib/node/command/pack.mjs completes it.
  output: 'standalone',
  images: { unoptimized: true },
  env: { FENCEPOST_VERSION: version },
  poweredByHeader: false,
  devIndicators: false,
  // Otherwise `next dev` writes an AGENTS.md into the project.
  agentRules: false,
  // The site must not write into its own folder, which may belong to another user.
  experimental: { agentUpgrade: false, isrFlushToDisk: false },
  reactStrictMode: true,
  // Types are checked by npm test; checking them again would only make the first npm start slower.
  typescript: { ignoreBuildErrors: true },
  // Native or WebAssembly parts that must be loaded from node_modules as they are.
  serverExternalPackages: ['esbuild', 'better-sqlite3', '@prisma/client', '@prisma/adapter-better-sqlite3'],
  // The matrix of demos is searched in the build, some seconds for a page; on a busy machine that may be minutes.
  staticPageGenerationTimeout: 300,
  compiler: { runAfterProductionCompile: async ({ distDir }) => compileAhead(distDir) },
  turbopack: { root: import.meta.dirname },
  async rewrites() {
    // The keys that choose cards, as in lib/cards/deck/choice-address.ts.
    const keys = ['q', 'lesson', 'kind', 'depth', 'tag', 'state', 'of'];
    return {
      beforeFiles: keys.map((key) => ({
        source: '/review',
        has: [{ type: 'query', key }],
        destination: '/review/chosen',
      })),
    };
  },
  async headers() {
    const headers = Object.entries(securityHeaders).map(([key, value]) => ({ key, value }));
    return [{ source: '/:path*', headers }];
  },
};
