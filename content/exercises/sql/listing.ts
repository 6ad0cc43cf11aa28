// Puts the SQL exercises' listings together, so that a repair differs from its exercise only where it means to.
import { indented } from '../program.ts';

/** `head` is a function's name and parameters. `schema` is the part of the schema that the learner must see. */
export function listingOf(head: string, body: readonly string[], schema?: string): string {
  const above = schema === undefined ? '' : `/* ${schema.replaceAll('\n', '\n   ')} */\n`;
  return `${above}async function ${head} {\n${indented(body.join('\n'))}\n}\n`;
}

/** Code that sends `sql`. `result` is the name or pattern that takes its rows. */
export const query = (sql: string, result?: string): string =>
  `${result === undefined ? '' : `const ${result} = `}await sql\`\n${indented(sql.replace(/:([\w.]+|\(.+\))/g, toValue))}\`;`;

/** The statements write `:name` or `:(a - b)`, which spares them an escape for each value. */
const toValue = (_: string, value: string): string => `\${${value.replace(/^\((.+)\)$/, '$1')}}`;

export const begin = 'await sql`BEGIN`;';
export const commit = 'await sql`COMMIT`;';
const rollback = 'await sql`ROLLBACK`;';

export const beginAt = (level: 'REPEATABLE READ' | 'SERIALIZABLE'): string =>
  `await sql\`BEGIN ISOLATION LEVEL\n  ${level}\`;`;

export const rollbackIf = (condition: string, answer: string): string =>
  `if (${condition}) {\n  ${rollback}\n  return '${answer}';\n}`;

const errorNames = { '40001': 'serialization failure', '40P01': 'deadlock', '23514': 'CHECK violation' } as const;

/** Runs `recovery` if `body` fails with that error. */
export function catching(code: keyof typeof errorNames, body: readonly string[], recovery: string): string {
  const handler = [`// ${code}: ${errorNames[code]}`, `if (e.code !== '${code}') throw e;`, recovery];
  return `try {\n${indented(body.join('\n'))}\n} catch (e) {\n${indented(handler.join('\n'))}\n}`;
}

/** A listing whose transaction starts again after that error. */
export const retryingListingOf = (
  code: keyof typeof errorNames,
  head: string,
  body: readonly string[],
  schema?: string,
): string => listingOf(head, [catching(code, body, `${rollback}\nreturn ${head};`)], schema);

/** The numbers of the lines of `pieces`, with the one that contains `main` first. */
export function wrongLinesOf(source: string, main: string, ...pieces: readonly string[]): readonly number[] {
  const flat = (code: string): string => code.replace(/^ +/gm, '');
  const linesOfPiece = (piece: string): number[] => {
    const [before = '', ...after] = flat(source).split(flat(piece));
    if (after.length !== 1) throw new Error(`Not exactly once in the code: ${piece}`);
    return piece.split('\n').map((_, at) => before.split('\n').length + at);
  };
  return [...new Set([main, ...pieces].flatMap(linesOfPiece))];
}
