// The flags of `npm start` and `npm run dev`. They have Next's names, and stand for two of our settings.
import { isIP } from 'node:net';
// Not by name, or an old Node would fail before we can say that it is too old.
import util from 'node:util';

/** @typedef {{ settings: Record<string, string>, unknown: string[], problem?: string }} StartFlags */

/** @type {(args: string[]) => StartFlags} */
export function readFlags(args) {
  // The parser would split a word such as -open into letters, and take its p for the port.
  const unknownShort = args.filter((word) => /^-[^-pH]/.test(word));
  const { values, tokens } = util.parseArgs({
    args: args.filter((word) => word !== '--' && !unknownShort.includes(word)),
    options: { port: { type: 'string', short: 'p' }, hostname: { type: 'string', short: 'H' } },
    // Earlier releases started with any flags, so an unknown one must not stop the site.
    strict: false,
    tokens: true,
  });
  const unknown = tokens.flatMap((token) => {
    if (token.kind === 'positional') return token.value;
    return token.kind === 'option' && !['port', 'hostname'].includes(token.name) ? token.rawName : [];
  });
  unknown.push(...unknownShort);
  /** @type {Record<string, string>} */
  const settings = {};
  if (values.port !== undefined) {
    settings.PORT = String(values.port);
    const isPort = /^[1-9]\d*$/.test(settings.PORT) && Number(settings.PORT) <= 65535;
    if (!isPort) return { settings, unknown, problem: '--port needs a number from 1 to 65535, as in --port 4000.' };
  }
  if (values.hostname !== undefined) {
    settings.LISTEN_ADDRESS = String(values.hostname).replace(/^localhost$/i, '127.0.0.1');
    if (!isIP(settings.LISTEN_ADDRESS))
      return { settings, unknown, problem: '-H needs an IP address or localhost, as in -H 127.0.0.1.' };
  }
  return { settings, unknown };
}
