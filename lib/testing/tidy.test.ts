// Registries that name every file of their folder, and code that a folder may not contain, each with what to write
// instead.

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { needs, programPath } from '../../e2e/support/programs.ts';
import { isolated } from '../../vitest.config.ts';
import { pathFrom } from './paths.fixture.ts';
import { filesUnder, fromRoot, importsOf, isTest, read, root, sources } from './sources.fixture.ts';

/** The names that a file imports from files of the project, types left out. */
function importsNamed(file: string): { target: string; name: string }[] {
  return [...read(file).matchAll(/import \{([^}]*)\} from '([.#][^']+)'/g)].flatMap(([, names = '', from = '']) =>
    names.split(',').flatMap((name) => (name.trim() ? [{ target: fromRoot(file, from), name: name.trim() }] : [])),
  );
}

describe('the rules of each folder', () => {
  test('a test that replaces modules is on the list of those that run on their own', () => {
    const replacing = sources.filter(
      (file) => /\.test\./.test(file) && /^ *vi\.(mock|resetModules)\(/m.test(read(file)),
    );
    expect(replacing.length).toBeGreaterThan(0);
    expect(
      replacing.filter(
        (file) =>
          !isolated.some((pattern) =>
            new RegExp(`^${pattern.replace(/\*\*\/|\*/g, (stars) => (stars === '*' ? '[^/]*' : '.*'))}$`).test(file),
          ),
      ),
    ).toEqual([]);
  });

  test('every file of lib/node/server starts with server-only', () => {
    const without = sources
      .filter((file) => file.startsWith('lib/node/server/') && !isTest(file))
      .filter((file) => !read(file).includes("import 'server-only';"));
    expect(without).toEqual([]);
  });

  test('server-rendered files import only components from client files', { tags: 'slow' }, () => {
    // A text or a number would become a reference to that file's script, and the element that uses it would wait for
    // the script.
    const isClient = (file: string) => sources.includes(file) && /^'use client';/m.test(read(file));
    const seen = new Set<string>();
    const walk = (file: string): void => {
      if (seen.has(file) || !sources.includes(file) || isClient(file)) return;
      seen.add(file);
      for (const target of importsOf(file)) walk(target);
    };
    for (const file of sources) if (file.startsWith('app/') && !isTest(file)) walk(file);
    const taken = [...seen].flatMap((file) =>
      importsNamed(file)
        .filter(({ target, name }) => isClient(target) && !/^(type |[A-Z]\w*[a-z])/.test(name))
        .map(({ target, name }) => `${file} takes ${name} from ${target}`),
    );
    expect(seen.size).toBeGreaterThan(100);
    expect(taken).toEqual([]);
  });

  const inEngine: readonly (readonly [RegExp, string])[] = [
    [/\bnew Date\b|\bDate\./, 'the LocalClock you were given'],
    [/\bMath\.random\b/, 'a move that is offered'],
    [/\bsetTimeout\b\(|\basync\b|\bPromise\b/, 'a setTimer command'],
    [/\bInfinity\b/, 'FOREVER'],
    [/\blocaleCompare\b/, 'a comparator by id'],
    [/^\s*(export )?(const )?(enum|abstract class|class) (?!\w+ extends Error \{\})/m, 'a union type and functions'],
    [/\bconsole\./, 'a noted event'],
  ];
  const engine = sources.filter((file) => file.startsWith('lib/lock/') && !isTest(file));
  const withoutComments = (text: string) => text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '');
  test.each(inEngine)('lib/lock has no %s: write %s', (banned) => {
    expect(engine.length).toBeGreaterThan(10);
    expect(engine.filter((file) => banned.test(withoutComments(read(file))))).toEqual([]);
  });

  test('only lib/node reads files, the environment or the database', () => {
    // In quotes, it is a name for the bundler to replace.
    const needsNode = /from '(node:|better-sqlite3)|(?<!')\bprocess\.(env(?!\.NODE_ENV)|cwd)\b/;
    const below = sources.filter(
      (file) => /^lib\/\w+\//.test(file) && !/^lib\/(node|testing)\//.test(file) && !isTest(file),
    );
    expect(below.length).toBeGreaterThan(100);
    expect(below.filter((file) => needsNode.test(withoutComments(read(file))))).toEqual([]);
  });

  test('lib/lock depends on no package', () => {
    const outside = engine.filter((file) => /from '[^.#]/.test(withoutComments(read(file))));
    expect(outside).toEqual([]);
  });

  test('comments keep to the line width, which the formatter leaves alone', () => {
    const isTooLong = (line: string) => line.length > 120 && /^\s*(\/\/|\{?\/\*|\*)/.test(line);
    expect(sources.filter((file) => read(file).split('\n').some(isTooLong))).toEqual([]);
  });

  test('code and keys have translate="no", since a browser may translate the page', () => {
    const translatable = /<(code|pre|kbd|samp)(?=[\s>])(?![^>]*translate="no")/;
    const components = sources.filter((file) => file.endsWith('.tsx') && !isTest(file));
    expect(components.filter((file) => translatable.test(withoutComments(read(file))))).toEqual([]);
  });

  test('each property is awaited, or its test would pass before it has run', () => {
    expect(sources.filter((file) => /(?<!await |await expect\()\bfc\.assert\(/.test(read(file)))).toEqual([]);
  });

  test('no file has a vague name', () => {
    const vague = sources.filter((file) => /(^|\/)(utils?|helpers?|misc|common|shared)(\.|\/)/.test(file));
    expect(vague).toEqual([]);
  });

  test('no two exported types have the same name', () => {
    const names = sources
      .filter((file) => !isTest(file) && !file.startsWith('e2e/'))
      .flatMap((file) => [...read(file).matchAll(/^export (?:type|interface) (\w+)/gm)].map(([, name]) => name));
    expect(names.length).toBeGreaterThan(500);
    expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  });

  test('each variable has its own declaration, and is not taken out of a list made for that', () => {
    const packed = /^ *(export )?(const|let) \[\w+, [\w, ]+\](: .*)? = \[(?!.*\]\.map\().*\];$/m;
    expect(sources.filter((file) => packed.test(read(file)))).toEqual([]);
  });

  test('file names are in kebab case', () => {
    const odd = sources.filter((file) => !/^(\.?[a-z0-9]+(-[a-z0-9]+)*\.)+(ts|tsx|mjs)$/.test(path.basename(file)));
    expect(odd).toEqual([]);
  });

  test('no file has open notes or placeholder text', () => {
    const words = ['TO' + 'DO', 'FIX' + 'ME', 'coming' + ' soon', 'lorem' + ' ipsum'];
    expect(sources.filter((file) => words.some((word) => read(file).includes(word)))).toEqual([]);
  });

  test('a source file begins with a comment that says what it is', () => {
    const bare = sources.filter((file) => {
      const text = read(file);
      const small = text.split('\n').length < 25 || file.startsWith('app/');
      return !small && !isTest(file) && !/^(#!.*\n)?('use (client|server)';\n+)?(\/\/|\/\*)/.test(text);
    });
    expect(bare).toEqual([]);
  });
});

describe('code that would fail on Windows', () => {
  const others = sources.filter((file) => file !== pathFrom(root, import.meta.filename));
  const unitTests = others.filter((file) => isTest(file) && !/^e2e\/(?!suite|support)|\/paths\.fixture/.test(file));

  test('a module is imported by its URL, since Node takes the C: of a path for a protocol', () => {
    const byPath = /(--import(=\$\{|',\s+)|\bimport\()(path\.|['`]\$\{root)/;
    // The check of earlier releases needs Unix.
    const files = [...others.filter((file) => !file.startsWith('e2e/released/')), 'vitest.config.ts'];
    expect(files.filter((file) => byPath.test(read(file)))).toEqual([]);
  });

  test.each([
    [/\bpath\.relative\(/, 'pathFrom'],
    [/\breaddirSync\((?!.*withFileTypes).*recursive/, 'namesUnder'],
  ])('a unit test has no %s, which gives backslashes: call %s', (banned) => {
    expect(unitTests.filter((file) => banned.test(read(file)))).toEqual([]);
  });
});

describe('registries equal their folders', () => {
  const registered = (folder: string, registry: string) => {
    const names = filesUnder(folder)
      .filter(
        (file) =>
          !/\/(catalogue|programs|sql)\//.test(file) &&
          file !== registry &&
          !isTest(file) &&
          !file.endsWith('/index.ts'),
      )
      .map((file) => `./${pathFrom(folder, file)}`);
    return { names, text: read(registry) };
  };

  test.each([
    ['lib/lock/backends', 'lib/lock/backends/registry.ts'],
    ['content/scenarios', 'content/scenarios/index.ts'],
  ])('every file of %s is named in its registry', (folder, registry) => {
    const { names, text } = registered(folder, registry);
    expect(names.length).toBeGreaterThan(1);
    expect(names.filter((name) => !text.includes(`'${name}'`))).toEqual([]);
  });

  test('the top level holds only these files and folders', needs('git'), () => {
    const allowed = new Set([
      'app',
      'content',
      'components',
      'lib',
      'prisma',
      'e2e',
      'next.config.mjs',
      'package.json',
      'package-lock.json',
      'tsconfig.json',
      'biome.json',
      'vitest.config.ts',
      'playwright.config.ts',
      '.github',
      '.env.example',
      '.gitattributes',
      '.gitignore',
      'README.md',
      'CONTRIBUTING.md',
      'LICENSE',
      '.ci',
      'Dockerfile',
      '.dockerignore',
      'compose.yaml',
    ]);
    const tracked = execFileSync(programPath('git'), ['ls-files'], { cwd: root, encoding: 'utf8' })
      .split('\n')
      .filter(Boolean);
    const top = new Set(tracked.map((file) => file.split('/')[0]!));
    expect([...top].filter((name) => !allowed.has(name))).toEqual([]);
    expect(existsSync(path.join(root, 'prisma/schema.prisma'))).toBe(true);
  });
});

describe('documents', () => {
  const documents = [
    'README.md',
    'CONTRIBUTING.md',
    ...['content/manual', 'content/decisions'].flatMap((folder) =>
      readdirSync(path.join(root, folder)).map((name) => `${folder}/${name}`),
    ),
  ];

  test('CONTRIBUTING.md stays a map', () => {
    expect(Buffer.byteLength(read('CONTRIBUTING.md'))).toBeLessThanOrEqual(6000);
  });

  test.each(documents)('%s names only files that exist', (file) => {
    const text = read(file);
    const links = [...text.matchAll(/\]\((?!https?:|#|\/)([^)#]+)/g)].map(([, link = '']) =>
      path.join(path.dirname(file), link),
    );
    const named = [...text.matchAll(/`((?:app|components|content|e2e|lib|prisma)\/[\w./[\]-]+)`/g)].map(
      ([, name = '']) => name,
    );
    const examples = [...text.matchAll(/^```\w+ (.+)$/gm)].map(([, name = '']) => name);
    const missing = [...links, ...named].filter(
      (name) => !existsSync(path.join(root, name)) && !examples.includes(name),
    );
    expect(missing).toEqual([]);
  });
});
