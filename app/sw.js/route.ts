// Bundles the service worker during the build. Next renders static routes after it has written its scripts, so they can
// be listed here.

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { mainLessons } from '#content/path.ts';
import { scenarios } from '#content/scenarios/index.ts';
import { standIns } from '#lib/browser/offline/stand-ins.ts';
import type { Build } from '#lib/browser/worker/build.ts';
import { drawnPicturesPath } from '#lib/cards/answer-picture.ts';
import { playgroundPath } from '#lib/demo/demo-url.ts';
import { formerDemos, livePathOf } from '#lib/demo/live/address.ts';
import { redirectOf, removedLessons } from '#lib/node/course/moved.ts';

export const dynamic = 'force-static';

const inBuild = (name: string): string => path.join(/* turbopackIgnore: true */ process.cwd(), '.next', name);

/** Scripts and styles have hashes for names, so only their text tells. */
const isOfKatex = (file: string): boolean =>
  file.endsWith('.woff2')
    ? file.includes('KaTeX_')
    : /KaTeX parse error|KaTeX_Main/.test(readFileSync(inBuild(`static/${file}`), 'utf8'));

/** Every script is listed, since Next does not say which ones a page may load later. */
function assets(): Pick<Build, 'assets' | 'formulaAssets'> {
  const files = readdirSync(inBuild('static'), { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(js|css|woff2)$/.test(file),
  );
  const ofKatex = files.filter(isOfKatex);
  const addressOf = (file: string): string => `/_next/static/${file.replaceAll(path.sep, '/')}`;
  return {
    assets: files.filter((file) => !ofKatex.includes(file)).map(addressOf),
    formulaAssets: ofKatex.map(addressOf),
  };
}

function thisBuild(): Build {
  const fallbacks = {
    ...standIns,
    [playgroundPath]: '/offline/demo',
    ...Object.fromEntries(scenarios.map(({ id }) => [`/demos/${id}`, '/offline/demo'])),
  };
  const pages = [
    ...new Set(Object.values(fallbacks)),
    ...mainLessons.map((slug) => `/lessons/${slug}`),
    ...Object.values(formerDemos).map(livePathOf),
    '/lessons',
    '/find.json',
    drawnPicturesPath,
    '/manifest.webmanifest',
    '/icon.svg',
    '/icons/192.png',
  ];
  const redirects = Object.fromEntries(removedLessons().map((slug) => [`/lessons/${slug}`, redirectOf(slug)]));
  return { id: readFileSync(inBuild('BUILD_ID'), 'utf8'), ...assets(), pages, fallbacks, redirects };
}

export async function GET(): Promise<Response> {
  if (process.env.NODE_ENV !== 'production') return new Response(null, { status: 404 });
  // Imported here, because a server loads this file too, and a package has no bundler.
  const { build: bundle } = await import(/* turbopackIgnore: true */ 'esbuild');
  const { outputFiles } = await bundle({
    entryPoints: ['./lib/browser/worker/main.ts'],
    define: { fencepostBuild: JSON.stringify(thisBuild()) },
    target: 'es2022',
    bundle: true,
    minify: true,
    write: false,
  });
  const headers = { 'Content-Type': 'text/javascript; charset=utf-8', 'Cache-Control': 'no-cache' };
  return new Response(outputFiles[0]?.text, { headers });
}
