// Next takes seconds to compile these, and does so once for pages and once for routes. So it gets them from the front,
// whose bundle is made far more quickly. The build and the tests have no front, and load them from node_modules.
import { perProcess } from './per-process.ts';

/** The bundle gives a CommonJS package only as `default`. */
const commonJs = <Exports>(loaded: Exports): Exports => (loaded as { default?: Exports }).default ?? loaded;

const loaders = {
  ai: () => import(/* turbopackIgnore: true */ 'ai'),
  openAi: () => import(/* turbopackIgnore: true */ '@ai-sdk/openai-compatible'),
  nodemailer: () => import(/* turbopackIgnore: true */ 'nodemailer'),
  zxcvbn: () => import(/* turbopackIgnore: true */ '@zxcvbn-ts/core').then(commonJs),
  commonPasswords: () => import(/* turbopackIgnore: true */ '@zxcvbn-ts/language-common').then(commonJs),
  mdx: () => import(/* turbopackIgnore: true */ '@mdx-js/mdx'),
  remarkGfm: () => import(/* turbopackIgnore: true */ 'remark-gfm'),
  yaml: () => import(/* turbopackIgnore: true */ 'yaml').then(commonJs),
  shiki: () => import(/* turbopackIgnore: true */ '@shikijs/core'),
  oniguruma: () => import(/* turbopackIgnore: true */ '@shikijs/engine-oniguruma'),
  onigurumaWasm: () => import(/* turbopackIgnore: true */ '@shikijs/engine-oniguruma/wasm-inlined'),
};

const slot = perProcess<{ loaders?: typeof loaders }>('large-libraries', () => ({}));

/** Call it before Next starts: an installed package has these libraries only in the front's bundle. */
export function shareLargeLibraries(): void {
  slot.loaders = loaders;
}

export const largeLibraries = (): typeof loaders => slot.loaders ?? loaders;
