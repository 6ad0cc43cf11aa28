// Puts the engine's texts into the seconds, tokens and names of the lesson. The texts themselves cannot change, since
// links and saved results contain them. Each text passes through here once, on its way to the page.
import { type Choices, FOREVER, type Ms, type NodeId, type Scenario, USUAL } from '#lib/lock/index.ts';
import { type SceneWords, timeWords } from '#lib/story/run.ts';
import { maxLaneClients } from '#lib/story/rush.ts';

export type Wording = {
  /** A moment or a length: '30 s'. */
  readonly time: (ms: Ms) => string;
  /** A sentence, a move or a message. */
  readonly say: (text: string) => string;
  readonly code: (line: string) => string;
  /** Changes only the names of clients, servers and keys. */
  readonly name: (text: string) => string;
  readonly token: (fence: number) => number;
};

/** A scenario with a lease of this length counts real milliseconds. */
export const minRealLength: Ms = 1000;
export const isRealLength = (ttl: Ms): boolean => minRealLength <= ttl && ttl < FOREVER;

/** An attack on a design without a lease shows its scale in its other lengths. */
export const countsRealTime = ({ ttl, hold, stagger, options, faults }: Choices): boolean =>
  [ttl, hold, stagger, options.retry?.[0] ?? 0, ...faults.map(({ lasts = 0 }) => lasts)].some(isRealLength);

/** The lessons' tokens are 34 and 35. */
export const lessonTokens = { earlierGrants: 33 } as const;

/** Most scenarios count a lease of 30 s as 30 ms, so that a search can try every moment. */
export function msPerSecondOf({ madeFrom, words }: Scenario): number {
  const { ttl } = madeFrom?.choices ?? USUAL;
  return (words?.isRealTime ?? isRealLength(ttl)) ? 1000 : 1;
}

const times = /\b(?:(\d+) to )?(\d+(?:,\d{3})*) ms\b/g;
/** Arguments that are milliseconds, of Redis commands and in programs. */
const commandTimes = /(?<=\bPX |\bWAIT \d+ )[1-9]\d*/g;
const codeTimes = /(?<=\b(?:ttl|leaseMs|renewEvery|atLeastFor): |\bsleep\()[1-9][\d_]*/g;
/** A token under the name that each service has for it, and the token that it is compared with. */
const tokens =
  /((?:token|INCR →|fence|generation|czxid|LockIndex|epoch(?: <=)?|\/\w+ at|last before) )(\d+)(?:( < | is lower than (?:\w+’s )?)(\d+))?/g;
/** The engine's store counts writes, which means nothing in a scene about a seat or money. */
const counterWords: readonly (readonly [RegExp, string])[] = [
  [/\d+ increments were accepted, but the value is \d+: /g, ''],
  [/\b(write \d+ if) \d+/g, '$1 unchanged'],
  [/\b(value|write|written) \d+/g, '$1'],
  [/\bn (=|\+) \d+/g, 'n $1 …'],
];

/** The engine's clients always send their token. Shown on a read that ignores it, it would look like the seal. */
const readToken = /(?<=\.read\()lease\.token|(?<=\bread) \(token \d+\)/g;

/** The names that the picture has for the nodes and the keys. */
function namesOf({ clients, backend }: Scenario, { servers, keys }: SceneWords): Readonly<Record<NodeId, string>> {
  const numbered = (prefix: string, names: readonly string[]): Record<NodeId, string> =>
    Object.fromEntries(names.map((name, at) => [`${prefix}${at + 1}`, name]));
  return {
    ...keys,
    ...(Object.keys(clients).length <= maxLaneClients && numbered('r', [...'ABCD'])),
    ...(backend === 'redlock' &&
      numbered(
        'redis',
        [...'123456789'].map((number) => `server ${number}`),
      )),
    ...(backend === 'redis-replica' && numbered('redis', servers ?? ['primary', 'replica', 'replica 2'])),
  };
}

/** Is the store a seat, an account or the like, instead of a counter? */
export const hasOwnStore = ({ balance, tally, says }: SceneWords): boolean => Boolean(balance ?? tally ?? says);

export function wordingOf(scenario: Scenario): Wording {
  const words: SceneWords = scenario.words ?? {};
  const msPerSecond = msPerSecondOf(scenario);
  const isScaled = msPerSecond === 1;
  const names = new Map(Object.entries(namesOf(scenario, words)));
  const time = (ms: Ms): string => (ms >= FOREVER ? 'forever' : timeWords(ms, msPerSecond));
  const token = (fence: number): number => (fence === 0 ? 0 : fence + (words.earlierGrants ?? 0));
  const name = (text: string): string => text.replace(/\w+/g, (id) => names.get(id) ?? id);

  const withoutUnusedToken = (text: string): string =>
    scenario.resource === 'reads-and-writes' ? text : text.replace(readToken, '');

  function withTimes(text: string): string {
    const told = text.replace(times, (_, from: string | undefined, to: string) => {
      const start = from === undefined ? '' : `${isScaled ? from : time(Number(from))} to `;
      return `${start}${time(Number(to.replaceAll(',', '')))}`;
    });
    return isScaled ? told.replace(commandTimes, '$&000').replaceAll('millisecond', 'second') : told;
  }

  function withTokens(text: string): string {
    return text.replace(tokens, (_, kind: string, own: string, than: string | undefined, other: string) => {
      const compared = than === undefined ? '' : `${than}${token(Number(other))}`;
      return `${kind.replace('token', words.token ?? 'token')}${token(Number(own))}${compared}`;
    });
  }

  function say(text: string): string {
    const told = name(withTokens(withTimes(withoutUnusedToken(text))));
    return hasOwnStore(words) ? counterWords.reduce((rest, [from, to]) => rest.replace(from, to), told) : told;
  }

  function code(line: string): string {
    const timed = name(withTimes(withoutUnusedToken(isScaled ? line.replace(codeTimes, '$&_000') : line)));
    return words.balance ? timed.replace('n + 1', 'n + payment').replace(/\bn\b/g, 'total') : timed;
  }

  return { time, say, code, name, token };
}
