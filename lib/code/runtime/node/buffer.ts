// A stub for a small part of Node's `Buffer`, and for `TextEncoder` and `TextDecoder`.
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

export function sandboxBuffers(host: Host): SandboxBuffers {
  const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
  const digits = (number: number, base: number, length: number): string => number.toString(base).padStart(length, '0');
  const join = (bytes: Uint8Array, each: (byte: number) => string): string => Array.from(bytes, each).join('');
  const hex = (bytes: Uint8Array): string => join(bytes, (byte) => digits(byte, 16, 2));
  const latin1 = (bytes: Uint8Array): string => join(bytes, (byte) => String.fromCharCode(byte));
  const codes = (text: string): number[] => text.split('').map((letter) => letter.charCodeAt(0));
  const numbers = (text: string, groups: RegExp, base: number): number[] =>
    (text.match(groups) ?? []).map((group) => Number.parseInt(group, base));
  function base64(bytes: Uint8Array): string {
    const bits = join(bytes, (byte) => digits(byte, 2, 8));
    const text = bits.replace(/.{1,6}/g, (six) => letters.charAt(Number.parseInt(six.padEnd(6, '0'), 2)));
    return text.padEnd(Math.ceil(text.length / 4) * 4, '=');
  }
  function fromBase64(text: string): number[] {
    const plain = text.replaceAll('-', '+').replaceAll('_', '/');
    const bits = plain.replace(/./gs, (one) => (letters.includes(one) ? digits(letters.indexOf(one), 2, 6) : ''));
    return numbers(bits, /.{8}/g, 2);
  }
  function utf8(bytes: Uint8Array): string {
    return latin1(bytes).replace(
      /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g,
      (one) => {
        try {
          return decodeURIComponent(
            `%${codes(one)
              .map((code) => code.toString(16))
              .join('%')}`,
          );
        } catch {
          return '\ufffd';
        }
      },
    );
  }
  function fromUtf8(text: string): number[] {
    const escaped = encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'));
    return codes(escaped.replace(/%(..)/g, (_, pair) => String.fromCharCode(Number.parseInt(pair, 16))));
  }
  type Encoding = readonly [write: (bytes: Uint8Array) => string, read: (text: string) => number[]];
  const encodings: { readonly [name: string]: Encoding } = {
    utf8: [utf8, fromUtf8],
    hex: [hex, (text) => numbers(/^[\da-f]*/i.exec(text)?.[0] ?? '', /../g, 16)],
    base64: [base64, fromBase64],
    base64url: [(bytes) => base64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''), fromBase64],
    latin1: [latin1, codes],
    binary: [latin1, codes],
    ascii: [(bytes) => latin1(bytes.map((byte) => byte & 127)), codes],
  };
  /** Without this limit, a long value would be reported as a loop that never ends. */
  function encodingFor({ length }: ArrayLike<unknown>, name = 'utf8'): Encoding {
    if (length > 32_000) host.fail('The code encodes a value of more than 32 kB.');
    return encodings[name.toLowerCase().replace('-', '')] ?? host.fail(`The encoding “${name}” is not supported here.`);
  }

  class Buffer extends Uint8Array {
    static override from(value: unknown, encoding?: unknown): Buffer {
      if (typeof value === 'string') return new Buffer(encodingFor(value, encoding as string)[1](value));
      if (typeof value === 'object' && value !== null) return new Buffer(value as number[]);
      throw new TypeError('The argument must be a string, a Buffer or an array.');
    }
    static alloc(size: number, fill = 0): Buffer {
      return new Buffer(size).fill(fill);
    }
    static allocUnsafe(size: number): Buffer {
      return new Buffer(size);
    }
    static isBuffer(value: unknown): boolean {
      return value instanceof Buffer;
    }
    static byteLength(value: unknown, encoding?: string): number {
      return Buffer.from(value, encoding).length;
    }
    static concat(parts: readonly Uint8Array[]): Buffer {
      return new Buffer(parts.flatMap((part) => [...part]));
    }
    override toString(encoding?: string, start?: number, end?: number): string {
      return encodingFor(this, encoding)[0](this.subarray(start, end));
    }
    toJSON(): object {
      return { type: 'Buffer', data: [...this] };
    }
    equals(other: Uint8Array): boolean {
      return this.join() === other.join();
    }
  }
  for (const [name, type] of Object.entries({
    UInt8: 'Uint8',
    UInt16: 'Uint16',
    UInt32: 'Uint32',
    Int32: 'Int32',
    BigInt64: 'BigInt64',
    BigUInt64: 'BigUint64',
  })) {
    for (const order of name === 'UInt8' ? [''] : ['BE', 'LE']) {
      Reflect.set(Buffer.prototype, `read${name}${order}`, function (this: Buffer, at = 0): number {
        return new DataView(this.buffer, this.byteOffset, this.length)[`get${type}` as 'getInt32'](at, order === 'LE');
      });
    }
  }
  return {
    Buffer,
    TextEncoder: class {
      encode(text = ''): Uint8Array {
        return new Uint8Array(Buffer.from(String(text)));
      }
    },
    TextDecoder: class {
      decode(bytes: unknown = []): string {
        return Buffer.from(bytes).toString();
      }
    },
  };
}
