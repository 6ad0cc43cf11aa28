// Gets a model's reply to a request: tries again where that can help, and refuses a reply that is not whole.
import timers from 'node:timers/promises';
import { withoutThinking } from '#lib/practice/model/find-json.ts';
import { type ModelRequest, maxReply } from '#lib/practice/model/request.ts';
import { type ModelFailure, modelFailures } from '#lib/practice/model/service.ts';
import { plainLine } from '#lib/practice/model/validate.ts';
import { mayBeHalved, wasCut } from './cut-prompt.ts';
import type { LanguageModel } from './model.ts';
import { firstOptionsOf, hasLowCap, isSelfHosted, optionsAfter, type RequestOptions } from './options.ts';
import { type ServerReply, send } from './send.ts';
import type { ServerError } from './server-error.ts';
import { withoutKey } from './without-key.ts';

export type TokenUsage = { readonly input: number; readonly output: number };

/** `serverMessage` is one line without the key. */
export type FailedRequest = { readonly failure: ModelFailure; readonly serverMessage?: string };

/** Not every server counts tokens. */
export type Completion = ({ readonly text: string } | FailedRequest) & { readonly tokens?: TokenUsage | undefined };

/** About 3,000 tokens, which leave room for the reply in Ollama's usual context of 4,096. */
const maxPrompt = 13_000;
const maxServerMessage = 500;
/** A shorter key is a stand-in for a server that needs none, and may be a word of the answer. */
const minKeyLength = 8;
/** Before each retry, unless the server names a time. */
const usualWaitsMs = [2_000, 4_000];
/** In one request. A cap could fall without end. */
const maxOptionChanges = 6;

/** By model, so that a server has to refuse an option only once. */
const acceptedOptions = new Map<string, RequestOptions>();

/** For the terminal. */
export const failureLineOf = ({ failure, serverMessage }: FailedRequest): string =>
  serverMessage ? `${modelFailures[failure]} The server says: “${serverMessage}”` : modelFailures[failure];

function failedRequestOf({ apiKey }: LanguageModel, { failure, message }: ServerError): FailedRequest {
  if (!message) return { failure };
  const shown = apiKey ? withoutKey(message, apiKey) : message;
  return { failure, serverMessage: plainLine(shown).slice(0, maxServerMessage) };
}

async function sendWithRetries(
  model: LanguageModel,
  request: ModelRequest,
  signal: AbortSignal,
): Promise<ServerReply | ServerError> {
  const deadline = performance.now() + model.timeoutMs;
  let options = acceptedOptions.get(model.id) ?? firstOptionsOf(model);
  for (let retries = 0, changes = 0; ;) {
    const reply = await send(model, request, options, signal);
    if (!('failure' in reply)) {
      if (reply.finishReason === 'length' && hasLowCap(options)) {
        // The balance has cut it, not the model. The next request may have more credit.
        acceptedOptions.delete(model.id);
        return { failure: 'no-credit' };
      }
      acceptedOptions.set(model.id, options);
      return reply;
    }
    const changed = optionsAfter(options, reply);
    if (changed && changes < maxOptionChanges) {
      changes += 1;
      options = changed;
      continue;
    }
    if (!reply.isTemporary || retries === usualWaitsMs.length) return reply;
    const waitMs = reply.waitMs ?? usualWaitsMs[retries]!;
    if (performance.now() + waitMs >= deadline) return reply;
    await timers.setTimeout(waitMs);
    retries += 1;
  }
}

/** Null if the model got the whole prompt. In doubt it sends a longer one: if both are cut, the counts agree. */
async function checkPrompt(
  model: LanguageModel,
  request: ModelRequest,
  tokens: number,
  signal: AbortSignal,
): Promise<ModelFailure | null> {
  if (wasCut(request.prompt, tokens)) return 'cut-prompt';
  if (!isSelfHosted(model) || !mayBeHalved(tokens)) return null;
  const longer = { ...request, prompt: `Read all of the following.\n\n${request.prompt}` };
  const reply = await send(model, longer, { hasSchema: false, maxOutputTokens: 1 }, signal);
  // A server that refuses the cap is not Ollama.
  if ('failure' in reply) return reply.failure === 'bad-request' ? null : reply.failure;
  return reply.usage.inputTokens === tokens ? 'cut-prompt' : null;
}

const hasThought = ({ text, reasoningText, usage }: ServerReply): boolean =>
  Boolean(reasoningText || usage.outputTokenDetails.reasoningTokens) || /^\s*(?:<think>|$)/.test(text);

export async function complete(model: LanguageModel, request: ModelRequest): Promise<Completion> {
  if (request.prompt.length > maxPrompt) return { failure: 'too-long' };
  const { apiKey, timeoutMs } = model;
  const signal = AbortSignal.timeout(timeoutMs);
  const reply = await sendWithRetries(model, request, signal);
  if ('failure' in reply) return failedRequestOf(model, reply);
  const { text, finishReason, usage } = reply;
  const tokens = usage.inputTokens ? { input: usage.inputTokens, output: usage.outputTokens ?? 0 } : undefined;
  const failure = tokens && (await checkPrompt(model, request, tokens.input, signal));
  if (failure) return { failure, tokens };
  if (finishReason === 'length') return { failure: hasThought(reply) ? 'long-thinking' : 'cut-reply', tokens };
  if (finishReason === 'content-filter' || text === '') return { failure: 'refusal', tokens };
  const shown = apiKey && apiKey.length >= minKeyLength ? withoutKey(text, apiKey) : text;
  return { text: withoutThinking(shown).slice(-maxReply), tokens };
}
