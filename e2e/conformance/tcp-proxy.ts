// A connection that a test can cut. It listens on a port of its own and passes every byte on to a server until it is
// cut. A cut is silent, like a lost network: no connection closes, and nothing arrives.
import { once } from 'node:events';
import net from 'node:net';
import { until } from './servers/until.ts';

export type TcpProxy = {
  readonly port: number;
  cut(): void;
  /** Resolves when the cut has lost a message that contains this text. */
  swallowed(text: string): Promise<void>;
  /** Breaks the connections that existed at the cut, with everything that was on its way. New ones work. */
  mend(): void;
  close(): Promise<void>;
};

export async function startProxy(to: number): Promise<TcpProxy> {
  const ends = new Set<net.Socket>();
  let whole = true;
  let lost = '';
  const server = net.createServer((near) => {
    const far = net.connect(to, '127.0.0.1');
    for (const [end, other] of [
      [near, far],
      [far, near],
    ] as const) {
      ends.add(end);
      end.setNoDelay();
      end.on('data', (bytes) => {
        if (whole) other.write(bytes);
        else lost += bytes.toString('latin1');
      });
      end.on('error', () => {});
      end.on('close', () => {
        ends.delete(end);
        // A cut proxy does not pass on a closed connection either.
        if (whole) other.destroy();
      });
    }
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const breakAll = () => {
    for (const end of ends) end.destroy();
  };
  return {
    port: (server.address() as net.AddressInfo).port,
    cut() {
      whole = false;
    },
    async swallowed(text) {
      await until(`the proxy loses ${text}`, () => lost.includes(text));
    },
    mend() {
      breakAll();
      whole = true;
    },
    async close() {
      server.close();
      breakAll();
      await once(server, 'close');
    },
  };
}
