// Keeps syntax trees on disk. Parsing all lessons takes seconds, and the build, each start of a server and many tests
// need the trees.
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { largeLibraries } from '#lib/node/large-libraries.ts';

const yaml = await largeLibraries().yaml();

// Installing packages empties this folder, so a tree never outlives the parser that made it.
const projectFolder = path.join(/* turbopackIgnore: true */ process.cwd(), 'dist', 'trees');

function read(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}

/** Other processes use the same file, so it appears in one piece. A folder that cannot be written only costs time. */
function write(file: string, tree: unknown): void {
  try {
    mkdirSync(path.dirname(file), { recursive: true });
    const unfinished = `${file}.${randomUUID()}`;
    writeFileSync(unfinished, JSON.stringify(tree));
    renameSync(unfinished, file);
  } catch {}
}

/** The tree that `parse` makes of this text. Development does not keep it, since old versions would fill the disk. */
export function parseOnce<Tree>(text: string, parse: (text: string) => Tree, folder: string = projectFolder): Tree {
  if (process.env.NODE_ENV === 'development') return parse(text);
  const hash = createHash('sha256').update(text).digest('hex');
  const file = path.join(/* turbopackIgnore: true */ folder, `${hash}.json`);
  const known = read(file);
  if (known) return known as Tree;
  const tree = parse(text);
  write(file, tree);
  return tree;
}

/** The data of a YAML text of the course. The prefix keeps it apart from the tree of the same text as MDX. */
export const parseYamlOnce = (text: string): unknown => parseOnce(`yaml\0${text}`, () => yaml.parse(text));
