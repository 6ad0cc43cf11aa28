// Node's `Buffer`, from the package `buffer`, and stubs for `TextEncoder` and `TextDecoder`.
import type { Host } from '../host.ts';

export type SandboxBuffer = Uint8Array & { toString(encoding?: string): string };
export type SandboxBuffers = {
  readonly Buffer: {
    from(value: unknown, encoding?: string): SandboxBuffer;
    alloc(size: number): SandboxBuffer;
    concat(parts: readonly Uint8Array[]): SandboxBuffer;
  };
  readonly TextEncoder: unknown;
  readonly TextDecoder: unknown;
};

export function sandboxBuffers(host: Host, { Buffer }: { readonly Buffer: BufferConstructor }): SandboxBuffers {
  const { from, prototype } = Buffer as BufferConstructor & { readonly prototype: Buffer };
  const { toString: encode } = prototype;
  /** Without this limit, a long value would be reported as a loop that never ends. */
  function checkLength({ length }: ArrayLike<unknown>): void {
    if (length > 32_000) host.fail('The code encodes a value of more than 32 kB.');
  }
  // The package lacks the encoding base64url.
  const isUrlSafe = (encoding: unknown): boolean => String(encoding).toLowerCase() === 'base64url';
  Buffer.from = (value: unknown, encoding?: unknown, length?: unknown) => {
    if (typeof value === 'string') checkLength(value);
    return Reflect.apply(from, Buffer, [value, isUrlSafe(encoding) ? 'base64' : encoding, length]);
  };
  prototype.toString = function (this: Buffer, encoding?: BufferEncoding, start?: number, end?: number): string {
    checkLength(this);
    if (!isUrlSafe(encoding)) return encode.call(this, encoding, start, end);
    return encode.call(this, 'base64', start, end).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  };
  return {
    Buffer,
    TextEncoder: class {
      encode(text = ''): Uint8Array {
        return new Uint8Array(Buffer.from(String(text)));
      }
    },
    TextDecoder: class {
      decode(bytes: ArrayLike<number> = []): string {
        return Buffer.from(bytes).toString();
      }
    },
  };
}
