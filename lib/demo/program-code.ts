// A program as code: the lines that an `if` guards are indented, with braces if there are several. The nesting is
// computed from the jumps, since knobs can add and remove lines.
import { type CodeSlot, type Instruction, type Ms, type Program, questionOf, type Scenario } from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { termsOf } from '#lib/story/terms.ts';
import { wordingOf } from './wording.ts';

type Block = { readonly from: number; readonly to: number };

/** One text for each line. A closing brace belongs to the last line of its block. */
export function codeOf(scenario: Scenario, program: Program): readonly string[] {
  const lines = program.lines.map((line) => ({ ...line, text: lineText(scenario, program, line) }));
  const blocks = lines.flatMap(({ text, run }, at): readonly Block[] => {
    const opens = /^\s*if \(.*\)$/.test(text) && 'else' in run && run.else !== undefined && run.else > at + 1;
    return opens ? [{ from: at, to: Math.min(run.else, lines.length) }] : [];
  });
  // Overlapping blocks cannot be written with braces.
  const nested = blocks.filter((one) => blocks.every((other) => !crosses(other, one)));
  return lines.map(({ text }, at) => {
    const around = nested.filter(({ from, to }) => from < at && at < to);
    const opens = nested.find(({ from }) => from === at);
    const closing = around.filter(({ to, from }) => to === at + 1 && isLong({ from, to })).toReversed();
    const code = `${indent(around.length)}${text.trim()}${opens && isLong(opens) ? ' {' : ''}`;
    return [code, ...closing.map((block) => `${indent(around.indexOf(block))}}`)].join('\n');
  });
}

/** Without a lock, these lines are still moves of the run. */
const idleLines: { readonly [op in Instruction['op']]?: string } = {
  acquire: '// no lock to take',
  stillMine: '// nothing to check',
  release: '// nothing to release',
};

function lineText(scenario: Scenario, program: Program, { text, run }: Program['lines'][number]): string {
  const idle = termsOf(scenario).hold === null && idleLines[run.op];
  if (idle) return idle;
  if (typeof text === 'string') return text;
  const slots = slotsOf(scenario, program, run);
  return text.map((part) => (typeof part === 'string' ? part : slots[part.slot])).join('');
}

const handles = {
  lease: 'lease',
  session: 'session',
  transaction: 'tx',
  'visibility timeout': 'message',
  lock: 'held',
};

function slotsOf(scenario: Scenario, { minHold = 0 }: Program, run: Instruction): Record<CodeSlot, string> {
  const { scale, name, hold, showsReadToken } = wordingOf(scenario);
  const { backend, options, lease, idles, heartbeat } = questionOf(scenario, 'no-lost-update');
  const { balance }: SceneWords = scenario.words ?? {};
  const digits = (ms: Ms | null): string =>
    ms === null ? 'null' : (ms * scale).toLocaleString('en-US').replaceAll(',', '_');
  const held = handles[hold ?? 'lock'];
  const token = hold !== null && backend.tokens(options) !== 'none' ? `${held}.token` : '';
  const limit = idles ? 'idleTimeout' : hold === 'session' ? 'sessionTimeout' : 'ttl';
  const renewal = heartbeat === null ? '' : `, renewEvery: ${digits(heartbeat)}`;
  const settings = lease === null ? '' : `{ ${limit}: ${digits(lease)}${renewal} }`;
  const keys = keysOf(run).map((key) => `'${name(key)}'`);
  const [method, key] = keys.length > 1 ? ['acquireInOrder', `[${keys.join(', ')}]`] : ['acquire', keys[0]];
  return {
    acquire: `${method}(${[key, settings].filter(Boolean).join(', ')})`,
    held,
    options: settings,
    ttl: digits(lease),
    renew: digits(heartbeat),
    minHold: digits(minHold),
    takes: digits(run.op === 'work' ? run.takes[0] : null),
    token: token && `, ${token}`,
    readToken: showsReadToken ? token : '',
    n: balance ? 'total' : 'n',
    one: balance ? 'payment' : '1',
  };
}

/** In the order in which they are taken. A lone lock needs no name. */
function keysOf(run: Instruction): readonly string[] {
  if (run.op !== 'acquire') return [];
  const { key, other } = run;
  if (other) return other.first ? [other.key, key] : [key, other.key];
  return key === 'lock' ? [] : [key];
}

/** Only blocks of several lines need braces. */
function isLong({ from, to }: Block): boolean {
  return to - from > 2;
}

function crosses(outer: Block, inner: Block): boolean {
  return outer.from < inner.from && inner.from < outer.to && outer.to < inner.to;
}

function indent(depth: number): string {
  return '  '.repeat(depth);
}
