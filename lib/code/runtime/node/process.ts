// A stub for `process`, `os` and `performance`. Each client runs in a container of the same image, so all have the
// same process id, host name and environment.
import type { Host, SandboxEmitterClass } from '../host.ts';
import type { SandboxTimers } from './timers.ts';

export type SandboxProcess = {
  /** What the `process` of each client inherits. */
  readonly common: object;
  newEnvironment(): object;
  readonly os: object;
  readonly performance: object;
};

export function sandboxProcess(
  host: Host,
  { nextTick }: SandboxTimers,
  emitterClass: SandboxEmitterClass,
): SandboxProcess {
  const hostname = 'app';
  const now = (): number => host.read('monotonic');
  function hrtime([seconds, nanos]: readonly [number, number] = [0, 0]): number[] {
    const since = Math.round(now() * 1e6) - seconds * 1e9 - nanos;
    return [Math.floor(since / 1e9), since % 1e9];
  }
  const nothing = (): void => {};
  const stream = { write: () => true, isTTY: false };

  /** Code often goes without its lock if Redis is not configured, so it is. */
  function redisSetting(name: string | symbol): string | undefined {
    const [, kind] = /^(?!.*(?:CLUSTER|SENTINEL))\w*?(?:REDIS|VALKEY|KV)_(\w+)$/.exec(String(name)) ?? [];
    if (!kind) return undefined;
    if (/(URL|URI|DSN|CONNECTION_STRING)$/.test(kind))
      return /REST/.test(kind) ? 'https://localhost' : 'redis://localhost:6379';
    return /HOST$/.test(kind)
      ? 'localhost'
      : /PORT$/.test(kind)
        ? '6379'
        : /REST.*TOKEN$/.test(kind)
          ? 'token'
          : undefined;
  }
  const environment: ProxyHandler<Record<string | symbol, string>> = {
    get: (values, name) => values[name] ?? redisSetting(name),
    has: (values, name) => name in values || redisSetting(name) !== undefined,
    set: (values, name, value) => Reflect.set(values, name, String(value)),
  };

  const machine = { platform: 'linux', arch: 'x64' };
  return {
    common: Object.assign(Object.create(emitterClass.prototype), machine, {
      // Marks it as a prototype, so that a process can override its members.
      constructor: Object,
      pid: 1,
      ppid: 0,
      title: 'node',
      version: 'v24.0.0',
      versions: { node: '24.0.0' },
      stdout: stream,
      stderr: stream,
      nextTick,
      hrtime: Object.assign(hrtime, { bigint: () => BigInt(Math.round(now() * 1e6)) }),
      uptime: () => now() / 1000,
      cwd: () => '/app',
      emitWarning: nothing,
      memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0 }),
      exit: () => host.fail('The code ends its process with process.exit().'),
      kill: () => host.fail('“process.kill” is not supported here.'),
    }),
    newEnvironment: () => new Proxy({ NODE_ENV: 'production', HOSTNAME: hostname }, environment),
    os: {
      EOL: '\n',
      hostname: () => hostname,
      platform: () => machine.platform,
      arch: () => machine.arch,
      type: () => 'Linux',
      tmpdir: () => '/tmp',
      homedir: () => '/app',
      uptime: () => now() / 1000,
      cpus: () => [{}],
      availableParallelism: () => 1,
      userInfo: () => ({ username: 'node' }),
      networkInterfaces: () => ({
        eth0: [{ address: '172.17.0.2', family: 'IPv4', mac: '02:42:ac:11:00:02', internal: false }],
      }),
    },
    performance: {
      now,
      get timeOrigin(): number {
        return host.read('wall') - now();
      },
      mark: nothing,
      measure: nothing,
    },
  };
}
