// Sees where a stub matters: in a branch, a command or a timer. Then the check has no verdict.
import type { Host, HostAction } from '../host.ts';
import type { ImportParts, StubSettings, StubState } from './parts.ts';

export type SandboxWatcher = { readonly watch: object; readonly ask: Host['ask'] };

export function sandboxWatch(
  { host, notes }: ImportParts,
  state: StubState,
  settings: StubSettings,
  isLoosely: (a: unknown, b: unknown) => boolean,
): SandboxWatcher {
  const { labels, current, dependsOn, is } = state;
  const { ask } = host;
  const labelOf = (value: unknown): string | undefined => (typeof value === 'function' ? labels.get(value) : undefined);
  const isPresent = (label: string): boolean => is('quiet', label) || is('client', label) || is('readiness', label);

  function isFlipped(label: string): boolean {
    if (is('quiet', label)) return false;
    if (isPresent(label)) {
      if (!settings.harmless) notes.guards[label] ??= host.lineOf(new Error());
      return settings.flipped === label;
    }
    if (settings.harmless && !settings.harmless.includes(label)) dependsOn(label, 'it decides this branch');
    notes.branches[label] ??= host.lineOf(new Error());
    return settings.flipped === label;
  }
  /** The stub that the value is, or was made from. */
  function sourceOf(value: unknown): string | undefined {
    if (typeof value === 'string')
      return /‹([^›]*)›/.exec(value)?.[1] ?? (/\bNaN\b/.test(value) ? current().counted : undefined);
    return Number.isNaN(value) ? current().counted : labelOf(value);
  }
  function compare(a: number, sign: string, b: number): boolean {
    if (sign[0] === '<' || sign[0] === '>') {
      const label =
        current().counted || typeof a === 'function' || typeof b === 'function' ? (sourceOf(a) ?? sourceOf(b)) : '';
      if (label && !is('quiet', label)) dependsOn(label, 'its value is compared here');
      return sign === '<' ? a < b : sign === '<=' ? a <= b : sign === '>' ? a > b : a >= b;
    }
    const label = labelOf(a) ?? labelOf(b);
    const isTrue = [a, b].includes(true as never);
    const isEqual = label && a !== b ? isFlipped(label) !== isTrue : sign.length === 3 ? a === b : isLoosely(a, b);
    return isEqual === (sign[0] === '=');
  }
  function note(error: unknown, isReply: boolean, line = host.lineOf(error)): void {
    const { name, message } = (error ?? {}) as Error;
    const words = `${isReply ? 'Redis answers' : name}: ${message}`.slice(0, 200);
    const isNew = !notes.errors.some((one) => one.words === words);
    if (typeof message === 'string' && isNew && notes.errors.length < 10) notes.errors.push({ words, line, isReply });
  }
  function check(action: HostAction): void {
    // Node takes a length that is no number for a millisecond.
    const length = action.do === 'timer' && action.ms <= 1 && current().counted;
    if (length && is('duration', length)) dependsOn(length, 'it is the length of this timer');
    for (const [name = '', ...args] of action.do === 'redis' ? action.calls : []) {
      if (/^(PUBLISH|SUBSCRIBE|DEL|UNLINK|EXISTS|WATCH|MGET|AUTH|SELECT)$/.test(name)) continue;
      // A stub in a key is the same for all clients, like the value that it stands for.
      const values = name.startsWith('EVAL') ? args.toSpliced(1, 1 + Number(args[1])) : args.slice(1);
      const label = values.map(sourceOf).find(Boolean);
      if (label) dependsOn(label, `its value is sent with ${name}`);
    }
  }
  return {
    watch: {
      compare,
      test(value: unknown): unknown {
        const label = labelOf(value);
        return label && isFlipped(label) ? undefined : value;
      },
      /** A real client's state, or a setting with its address. Flipped, it says that Redis is not there. */
      state(label: string, value: unknown): unknown {
        const isSetting = label.startsWith('process.env.');
        if (settings.harmless || !(isSetting ? value : value === true || value === 'ready')) return value;
        notes.guards[label] ??= host.lineOf(new Error());
        if (settings.flipped !== label) return value;
        return isSetting ? undefined : value === 'ready' && 'end';
      },
      /** Left of `??` or `||`. A setting is not set, so the default counts. */
      given(value: unknown): unknown {
        const label = labelOf(value);
        if (!label || isPresent(label)) return value;
        if (!label.endsWith(')') || /config|conf\b|cfg|env|setting/i.test(label))
          return host.setting(label, undefined, 'stub');
        return isFlipped(label) ? undefined : value;
      },
      setting: host.setting,
      meta: () => ({
        get url(): string {
          return `file://${host.setting('import.meta.url', '/app')}`;
        },
        env: new Proxy({}, { get: (_, name) => host.setting(`import.meta.env.${String(name)}`, undefined) }),
      }),
      caught(error: { readonly isReply?: boolean } | null): void {
        host.failOnLimit(error);
        if (!error?.isReply) note(error, false);
      },
    },
    ask(action, onAnswer) {
      if (action.do === 'timer' && current().dropsTimers) return 0;
      check(action);
      if (settings.harmless) return ask(action, onAnswer);
      return ask(action, (reply) => {
        const { error } = (reply ?? {}) as { readonly error?: string };
        if (error && !error.startsWith('NOSCRIPT')) note({ message: error }, true, action.line);
        onAnswer(reply);
      });
    },
  };
}
