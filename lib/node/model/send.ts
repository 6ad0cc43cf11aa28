// Sends one request to an OpenAI-compatible server, once. Every failure is a value.
import { largeLibraries } from '#lib/node/large-libraries.ts';
import type { ModelRequest } from '#lib/practice/model/request.ts';
import type { LanguageModel } from './model.ts';
import type { RequestOptions } from './options.ts';
import { type ServerError, serverErrorOf } from './server-error.ts';

const [ai, { createOpenAICompatible }] = await Promise.all([largeLibraries().ai(), largeLibraries().openAi()]);

export type ServerReply = Awaited<ReturnType<typeof ai.generateText>>;

/** A model's thinking can be much longer than its reply. */
const maxBodyBytes = 1_000_000;

/** It follows no redirect, so the words and the key go only to the address that the learner was shown. */
const boundedFetch: typeof fetch = async (address, options) => {
  const response = await fetch(address, { ...options, redirect: 'manual' });
  let bytes = 0;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, stream) {
      bytes += chunk.length;
      if (bytes > maxBodyBytes) stream.terminate();
      else stream.enqueue(chunk);
    },
  });
  return new Response(response.body?.pipeThrough(limit), response);
};

export async function send(
  { baseUrl, name, apiKey }: LanguageModel,
  { prompt, schema }: ModelRequest,
  { hasSchema, ...options }: RequestOptions,
  abortSignal: AbortSignal,
): Promise<ServerReply | ServerError> {
  const format = { type: 'json_schema', json_schema: { name: 'response', strict: true, schema } };
  const server = createOpenAICompatible({
    name: 'llm',
    baseURL: baseUrl,
    ...(apiKey && { apiKey }),
    fetch: boundedFetch,
    // Not the library's `output`, which throws if a server puts prose around the JSON.
    transformRequestBody: (body) => (hasSchema ? { ...body, response_format: format } : body),
  });
  try {
    // The library's own retries do not see a wait that the body states.
    const reply = await ai.generateText({ model: server(name), prompt, abortSignal, maxRetries: 0, ...options });
    // OpenRouter's provider has failed in the middle of its reply.
    return reply.rawFinishReason === 'error' ? { failure: 'server-error', isTemporary: true } : reply;
  } catch (error) {
    if (abortSignal.aborted) return { failure: 'timeout' };
    return ai.APICallError.isInstance(error) ? serverErrorOf(error) : { failure: 'server-error' };
  }
}
