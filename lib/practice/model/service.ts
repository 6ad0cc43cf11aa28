// What the server and the browser tell each other about the site's language model.
import type { Interview } from '../interview/interview.ts';
import type { MockTopic } from '../interview/mock.ts';

/** `id` stands for the address and the name. `isAllowed` is null until the learner has chosen for this model. */
export type OfferedModel = {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly isAllowed: boolean | null;
};

export type AttemptToRead = {
  readonly questionId: string;
  readonly attemptId: string;
  readonly answerId: string;
  /** The learner wants the words read although a failure is stored for them. */
  readonly isRetry?: boolean | undefined;
};
export type QuestionToRead = { readonly caseKey: string; readonly text: string };

/** `waiting` and `busy` both mean “ask again”: a request of this learner is running, or too many of others are. */
export type ModelProgress =
  | { readonly kind: 'read'; readonly interview: Interview }
  | { readonly kind: 'picked'; readonly topics: readonly MockTopic[] }
  | { readonly kind: 'waiting' | 'busy' }
  | { readonly kind: 'failed'; readonly failure: ModelFailure };

/** A server's own message goes only to the terminal, since it can describe the operator's account. */
export const modelFailures = {
  timeout: 'The model took too long.',
  refusal: 'The model refused to reply.',
  'bad-reply': 'The model’s reply could not be used.',
  'cut-reply': 'The model’s reply was cut off.',
  'long-thinking': 'The model used up its reply on thinking.',
  'small-context': 'The request does not fit into the model’s context.',
  'cut-prompt': 'The model’s server cut the request short.',
  'too-long': 'This text is too long for the model.',
  unreachable: 'The model’s server could not be reached.',
  'bad-key': 'The model’s server refused the key.',
  'no-credit': 'The model’s account has no credit.',
  'daily-quota': 'The model’s account has used up its daily quota.',
  'no-model': 'The model was not found at its address.',
  'bad-request': 'The model’s server refused the request.',
  'server-error': 'The model’s server failed.',
  busy: 'The model is busy.',
  'learner-limit': 'Your daily limit for the model is reached.',
  'address-limit': 'Your network’s daily limit for the model is reached.',
  'site-limit': 'This site’s daily limit for the model is reached.',
  off: 'The model is switched off.',
  stale: 'This answer has changed in another window.',
  offline: 'The model needs a connection to this site.',
} as const;

export type ModelFailure = keyof typeof modelFailures;
