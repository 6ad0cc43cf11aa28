// Changes a lock's text: in ways that leave its meaning alone, and in ways that plant a fault.
import { applyEdits, insertAt, nodesIn, parseSource, textOf, wordsOf } from './source/syntax.ts';

const editing = (editsOf) => (source, pick) => applyEdits(source, editsOf(parseSource(source), pick));
const replaced = ({ from, to }, text) => ({ from, to, text });

/** `pick` chooses one of a list. */
export const rewrites = {
  formatting: editing((file, pick) => [
    insertAt(0, ' '),
    ...nodesIn(file.top, /^([(,;{.]|Equals)$/, /String$/).map(({ to }) => insertAt(to, pick(['', ' ', '\n ', '\t']))),
    ...nodesIn(file.top, /^ArgList$|Declaration$/).map(({ from }) => insertAt(from, pick(['', ' ']))),
  ]),
  objects: editing((file) =>
    nodesIn(file.top, /^ObjectExpression$/)
      .filter((node) => !node.getChild('Property'))
      .map((node) => replaced(node, 'Object.create(null)')),
  ),
  arrows: editing((file) =>
    nodesIn(file.top, /^FunctionDeclaration$/, /^Block$/).flatMap((node) => {
      const name = node.getChild('VariableDefinition');
      const start = `const ${textOf(file, name)} = ${node.getChild('async') ? 'async ' : ''}`;
      return [
        { from: node.from, to: name.to, text: start },
        insertAt(node.getChild('Block').from, '=> '),
        insertAt(node.to, ';'),
      ];
    }),
  ),
  // A name keeps its unit, which is all that says what a number means.
  names: editing((file, pick) => {
    const namesIn = (root, kinds) => nodesIn(root, kinds).map((node) => textOf(file, node));
    const fixed = [
      ...namesIn(file.top, /Property(Name|Definition)$|^PatternProperty$/),
      ...nodesIn(file.top, /^ImportGroup$/).flatMap((group) => namesIn(group, /^VariableDefinition$/)),
    ];
    const old = [...new Set(namesIn(file.top, /^VariableDefinition$/))].filter(
      (name) => !fixed.includes(name) && pick([true, true, false]),
    );
    return nodesIn(file.top, /^Variable(Name|Definition)$/).flatMap((node) => {
      const name = textOf(file, node);
      const unit = /\b(ms|seconds)$/.exec(wordsOf(name))?.[0];
      return old.includes(name)
        ? replaced(node, `x${(10 + old.indexOf(name)).toString(36)}${unit ? `_${unit}` : ''}`)
        : [];
    });
  }),
};

/** Each leaves a lock as it is if the lock has no such part. */
export const faults = {
  'no NX': (source) => source.replace(/,\s*['"]NX['"]|NX: true, /g, '').replace(/setnx/gi, 'set'),
  'no expiry': (source) =>
    source
      .replace(/,\s*['"][EP]X['"], [^,)]+|, PX: \w+/g, '')
      .replace(/redis\.call\('PEXPIRE'[^)]*\)|await redis\.pexpire\([^)]*\)/gi, ''),
  'no owner check': (source) =>
    source
      .replace(/redis\.call\(['"]get['"], KEYS\[1\]\)(?= [=~]= ARGV)/gi, 'ARGV[1]')
      .replace('holder === id', 'holder'),
  'no await for the lock': (source) => source.replace(/await (?=\w+\s*\.(set|setnx|multi)\(|\w+\.eval\(LOCK)/, ''),
  'no await for the work': (source) => source.replace(/await (?=(work|job|task)\()/, ''),
  'no renewal in the timer': (source) => source.replace(/redis\.eval\(RENEW[^)]*\)/, 'Promise.resolve()'),
  'no renewal in the script': (source) => source.replace(/(?<=const RENEW[^;]*)redis\.call\(\s*'PEXPIRE'[^)]*\)/i, '1'),
  'no timer for the renewal': (source) => source.replace('setInterval(', 'Boolean('),
};
