// The language model that the settings name.
import { createHash } from 'node:crypto';
import type { ModelSettings } from '#lib/node/settings/model-settings.ts';

export type LanguageModel = {
  /** A hash of address and name. A passed check and a learner's consent hold for it alone. */
  readonly id: string;
  readonly baseUrl: string;
  readonly name: string;
  readonly apiKey: string | undefined;
  readonly timeoutMs: number;
};

export const noModelSet = 'There is no model. Set LLM_BASE_URL and LLM_MODEL; see /manual/model on the site.';

export function languageModelOf(settings: ModelSettings): LanguageModel | null {
  const { LLM_BASE_URL: baseUrl, LLM_MODEL: name, LLM_API_KEY: apiKey, LLM_TIMEOUT_SECONDS: seconds } = settings;
  if (!baseUrl || !name) return null;
  const id = createHash('sha256').update(`${baseUrl} ${name}`).digest('hex').slice(0, 32);
  return { id, baseUrl, name, apiKey, timeoutMs: 1000 * seconds };
}
