// Notices that a server has cut a prompt without an error. The only sign is its count of the prompt's tokens.

/**
 * After a cut by Ollama 0.24, the count equals the size of its context, or is one less. A small round
 * count can be chance, so it must also be too low for the text. And no whole prompt has fewer tokens than words.
 */
export function wasCut(prompt: string, tokens: number): boolean {
  const words = prompt.split(/\s+/).length;
  const isMultipleOf = (size: number): boolean => (tokens + 1) % size <= 1;
  return tokens < words || (tokens >= 2047 ? isMultipleOf(1024) : isMultipleOf(256) && tokens < 1.3 * words);
}

/**
 * A newer Ollama leaves half of its context, plus half of the few tokens that it always keeps. Whole prompts have such
 * counts too.
 */
export const mayBeHalved = (tokens: number): boolean => tokens % 512 <= 13;
