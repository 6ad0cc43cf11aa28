// `createHash`, with the hash functions of the package `@noble/hashes`.
import type { Host, SandboxNode } from '../host.ts';
import type { SandboxBuffers } from './buffer.ts';

type SandboxDigests = { readonly [algorithm: string]: (bytes: Uint8Array) => Uint8Array };

export function sandboxHash(
  host: Host,
  buffers: () => SandboxBuffers,
  digests: () => SandboxDigests,
): SandboxNode['createHash'] {
  /** A file hashes its scripts each time that it is loaded. No run can tell that another has filled this. */
  const known = new Map<string, string>();
  /** A longer value would be reported as a loop that never ends. */
  function checkLength(length: number): void {
    if (length > 16_000) host.fail('The code hashes a value of more than 16 kB.');
  }
  function hexOf(algorithm: string, parts: readonly (readonly string[])[]): string {
    const key = JSON.stringify([algorithm, parts]);
    const found = known.get(key);
    if (found) return found;
    const { Buffer } = buffers();
    const digest = digests()[algorithm] ?? host.fail(`The hash “${algorithm}” is not supported here.`);
    const bytes = Buffer.concat(parts.map(([text, encoding]) => Buffer.from(text, encoding)));
    checkLength(bytes.length);
    const hex = Buffer.from(digest(bytes)).toString('hex');
    if (known.size >= 50) known.clear();
    known.set(key, hex);
    return hex;
  }
  return (name) => {
    const parts: string[][] = [];
    let length = 0;
    const hash = {
      update(data: string | Uint8Array, encoding = 'utf8') {
        length += data.length;
        checkLength(length);
        parts.push(typeof data === 'string' ? [data, encoding] : [buffers().Buffer.from(data).toString('hex'), 'hex']);
        return hash;
      },
      digest(encoding?: string) {
        const hex = hexOf(name.toLowerCase().replace('sha-', 'sha'), parts);
        if (encoding === 'hex') return hex;
        const bytes = buffers().Buffer.from(hex, 'hex');
        return encoding ? bytes.toString(encoding) : bytes;
      },
    };
    return hash as ReturnType<SandboxNode['createHash']>;
  };
}
