// The options of a request. What one server needs, another refuses, so they follow the server's errors.
import type { LanguageModel } from './model.ts';
import type { ServerError } from './server-error.ts';

export type RequestOptions = {
  readonly hasSchema: boolean;
  readonly temperature?: number;
  readonly maxOutputTokens?: number;
};

/** Not 0, at which thinking models repeat themselves. */
const lowTemperature = 0.2;
/** A reading takes about 300. The rest is for thinking. */
const maxOutputTokens = 8192;

/** Every hosted provider has HTTPS and needs a key. */
export const isSelfHosted = ({ baseUrl, apiKey }: LanguageModel): boolean => baseUrl.startsWith('http:') || !apiKey;

/**
 * Without a temperature Ollama uses 1.0, whatever its model file says. A provider gets none: OpenAI's reasoning models
 * refuse it, and Gemini 3 gets worse. Those reasoning models refuse `max_tokens` too.
 */
export const firstOptionsOf = (model: LanguageModel): RequestOptions => ({
  hasSchema: true,
  ...(isSelfHosted(model) && { temperature: lowTemperature }),
});

export const hasLowCap = (options: RequestOptions): boolean =>
  (options.maxOutputTokens ?? maxOutputTokens) < maxOutputTokens;

/** Null if no other options can help. The cap falls with the balance, and the others change only once. */
export function optionsAfter(options: RequestOptions, { failure, message = '' }: ServerError): RequestOptions | null {
  // Without a cap, OpenRouter wants credit for the longest reply that the model can write.
  if (failure === 'no-credit' && message.includes('max_tokens')) {
    const cap = Math.min(maxOutputTokens, Number(/can only afford (\d+)/.exec(message)?.[1] ?? maxOutputTokens));
    return cap > 0 && cap < (options.maxOutputTokens ?? Infinity) ? { ...options, maxOutputTokens: cap } : null;
  }
  if (failure !== 'bad-request') return null;
  const { temperature, ...others } = options;
  if (temperature !== undefined && /temperature/i.test(message)) return others;
  // DeepSeek takes no schema. The prompt shows the JSON too.
  if (options.hasSchema && /response.format|schema/i.test(message)) return { ...options, hasSchema: false };
  return null;
}
