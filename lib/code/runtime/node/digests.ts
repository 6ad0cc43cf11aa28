// SHA-1, SHA-256 and MD5 for `createHash`. They are the real ones, since Redis finds a script by its SHA-1.

export type SandboxDigests = { readonly [algorithm: string]: (bytes: Uint8Array) => Uint8Array };

type Eight = [number, number, number, number, number, number, number, number];

export function sandboxDigests(): SandboxDigests {
  const left = (word: number, by: number): number => (word << by) | (word >>> (32 - by));
  const at = (words: readonly number[], index: number): number => words[index] as number;

  /** All three pad the bytes, and mix each block of 16 words into their state. */
  const digest =
    (start: readonly number[], isLittleEndian: boolean, mix: (state: Eight, words: number[]) => number[]) =>
    (bytes: Uint8Array): Uint8Array => {
      const padded = new Uint8Array(Math.ceil((bytes.length + 9) / 64) * 64);
      const view = new DataView(padded.buffer);
      padded.set(bytes);
      padded[bytes.length] = 0x80;
      view.setUint32(padded.length - (isLittleEndian ? 8 : 4), bytes.length * 8, isLittleEndian);
      let state = start;
      for (let block = 0; block < padded.length; block += 64) {
        const words = Array.from({ length: 16 }, (_, index) => view.getInt32(block + index * 4, isLittleEndian));
        const mixed = mix(state as Eight, words);
        state = state.map((word, index) => (word + at(mixed, index)) | 0);
      }
      for (const [index, word] of state.entries()) view.setInt32(index * 4, word, isLittleEndian);
      return padded.slice(0, state.length * 4);
    };

  const start = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
  const sha1Constants = [0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xca62c1d6];
  const md5Shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
  const primes: number[] = [];
  for (let one = 2; primes.length < 64; one += 1) if (primes.every((prime) => one % prime)) primes.push(one);
  const fraction = (root: number): number => ((root % 1) * 2 ** 32) | 0;
  const sha256Constants = primes.map(Math.cbrt).map(fraction);

  return {
    sha1: digest(start, false, ([a, b, c, d, e], w) => {
      for (let i = 0; i < 80; i += 1) {
        w[i] ??= left(at(w, i - 3) ^ at(w, i - 8) ^ at(w, i - 14) ^ at(w, i - 16), 1);
        const f = i < 20 ? (b & c) | (~b & d) : i >= 40 && i < 60 ? (b & c) | (b & d) | (c & d) : b ^ c ^ d;
        [a, b, c, d, e] = [(left(a, 5) + f + e + at(w, i) + at(sha1Constants, (i / 20) | 0)) | 0, a, left(b, 30), c, d];
      }
      return [a, b, c, d, e];
    }),
    sha256: digest(primes.slice(0, 8).map(Math.sqrt).map(fraction), false, ([a, b, c, d, e, f, g, h], w) => {
      for (let i = 0; i < 64; i += 1) {
        if (i >= 16) {
          const x = at(w, i - 15);
          const y = at(w, i - 2);
          const spread = (left(x, 25) ^ left(x, 14) ^ (x >>> 3)) + (left(y, 15) ^ left(y, 13) ^ (y >>> 10));
          w[i] = (at(w, i - 16) + at(w, i - 7) + spread) | 0;
        }
        const one = h + (left(e, 26) ^ left(e, 21) ^ left(e, 7)) + ((e & f) ^ (~e & g)) + at(sha256Constants, i);
        const two = (left(a, 30) ^ left(a, 19) ^ left(a, 10)) + ((a & b) ^ (a & c) ^ (b & c));
        [a, b, c, d, e, f, g, h] = [(one + at(w, i) + two) | 0, a, b, c, (d + one + at(w, i)) | 0, e, f, g];
      }
      return [a, b, c, d, e, f, g, h];
    }),
    md5: digest(start.slice(0, 4), true, ([a, b, c, d], w) => {
      for (let i = 0; i < 64; i += 1) {
        const f = at([(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)], i >> 4);
        const word = at(w, at([i, 5 * i + 1, 3 * i + 5, 7 * i], i >> 4) % 16);
        const sum = (a + f + word + fraction(Math.abs(Math.sin(i + 1)))) | 0;
        [a, b, c, d] = [d, (b + left(sum, at(md5Shifts, (i >> 4) * 4 + (i % 4)))) | 0, b, c];
      }
      return [a, b, c, d];
    }),
  };
}
