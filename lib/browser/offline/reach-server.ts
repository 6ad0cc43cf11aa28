// Whether the server can be reached. `navigator.onLine` cannot tell: it is also true on a train, and behind a proxy
// whose server is down.

/** Asks for a static file, so that a busy database does not look like a dead network. */
export async function canReachServer(withinMs: number): Promise<boolean> {
  try {
    const signal = AbortSignal.timeout(withinMs);
    return (await fetch('/manifest.webmanifest', { method: 'HEAD', cache: 'no-store', signal })).ok;
  } catch {
    return false;
  }
}
