// A small model keeps to our schema and still cannot judge, which is why `check-model` exists.
import { expect, onTestFinished, test } from 'vitest';
import * as z from 'zod';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { complete } from '#lib/node/model/client.ts';
import { languageModelOf } from '#lib/node/model/model.ts';
import { loneAnswer, withAnswerId } from '#lib/node/model/read.ts';
import { newTrial, trialAnswers, trialBar } from '#lib/node/model/trial.ts';
import { trialFileOf } from '#lib/node/model/trial-file.ts';
import { parseEnvironment } from '#lib/node/settings/schema.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { readingRequest } from '#lib/practice/model/request.ts';
import { validateReply } from '#lib/practice/model/validate.ts';
import { needs } from '../support/programs.ts';
import { runFencepost } from '../support/site/own-site.ts';
import { startOllama } from './servers/ollama.ts';

test('SmolLM2-135M on Ollama replies in our schema, and misses a flaw in the check', {
  ...needs('ollama'),
  timeout: 600_000,
}, async () => {
  const ollama = await startOllama();
  onTestFinished(ollama.stop);
  // Always the likeliest token, so that runs agree. The limit ends a model that repeats itself.
  await ollama.create('smollm2', { top_k: 1, num_predict: 600 });
  const env = {
    LLM_BASE_URL: ollama.baseUrl,
    LLM_MODEL: 'smollm2',
    LLM_TIMEOUT_SECONDS: '300',
    DATABASE_URL: `file:${ollama.folder}/site.db`,
  };

  const [answer] = trialAnswers();
  const question = questionById(answer.question);
  const interview = loneAnswer(question, answer.text);
  const request = readingRequest(question, question.prompt, interview);
  const model = languageModelOf(parseEnvironment(env));
  const { text, failure } = await complete(model, request);
  expect(failure).toBeUndefined();
  expect(z.fromJSONSchema(request.schema).safeParse(JSON.parse(text)).error).toBeUndefined();
  expect(validateReply(question, interview, withAnswerId(text, answerIdOf(interview)))).toHaveProperty('points');

  // Each request is slow, so the check resumes with all allowed misses used. The fake model's tests run whole checks.
  const missed = trialBar.flawed - trialBar.minFound;
  trialFileOf(ollama.folder, model, trialAnswers()).write({ ...newTrial(false), missed });
  const { status, stdout, stderr } = await runFencepost(['check-model'], env);
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  expect(stdout).toMatch(/ {2}flaw missed\n.+\d+ tokens in.+Failed\. The site does not use smollm2\./s);
});
