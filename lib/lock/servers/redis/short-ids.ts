// Shortens the random values in a command or a reply, so that a run stays readable.

const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi;
const PLAIN = /[a-z\d]{16,}/gi;
const BASE64 = /[\w+/-]{21,}=*/g;

/** In a name, letters and digits seldom alternate. Both ends stay, since some ids start with the same letters. */
export function withShortIds(text: string): string {
  const short = (id: string): string => `${id.slice(0, 4)}…${id.replace(/=+$/, '').slice(-2)}`;
  const isRandom = (word: string): boolean => (word.match(/\d(?=[a-z])/gi) ?? []).length >= 2;
  const shortIfRandom = (word: string): string => (isRandom(word) ? short(word) : word);
  return text.replace(UUID, short).replace(PLAIN, shortIfRandom).replace(BASE64, shortIfRandom);
}
