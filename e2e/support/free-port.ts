// A port for a server that a test starts in another process, which may take seconds to listen.
import { createServer, type Server } from 'node:net';

/** Below 32768, where the system starts to hand out ports for connections and for `listen(0)`. */
const firstPort = 20_000;
const portCount = 6000;

/** Null if the port is taken. */
function listenOn(port: number): Promise<Server | null> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(null) : reject(error),
    );
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}

/**
 * No other call gets this port, in any process, until this process ends. Its lock is a second port, `portCount` higher,
 * which the system releases even after a crash.
 */
export async function freePort(): Promise<number> {
  for (let port = firstPort; port < firstPort + portCount; port += 1) {
    const lock = await listenOn(port + portCount);
    lock?.unref();
    const probe = lock && (await listenOn(port));
    if (probe) return new Promise((resolve) => probe.close(() => resolve(port)));
  }
  throw new Error(`all ${portCount} ports from ${firstPort} are taken`);
}
