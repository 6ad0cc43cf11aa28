// The grader of each practice question. It learns from content/answers/*.txt when it is first needed.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { perProcess } from '#lib/node/per-process.ts';
import { hear } from '#lib/practice/grader/hear.ts';
import { type Model, train } from '#lib/practice/grader/model.ts';
import { readSamples, type Sample } from '#lib/practice/grader/samples.ts';
import type { Hearing } from '#lib/practice/rubric.ts';
import { rubricOf } from './rubrics.ts';

export function samplesOf(questionId: string): readonly Sample[] {
  const { points, mistakes } = rubricOf(questionId);
  const name = `${questionId}.txt`;
  const file = readFileSync(path.join(process.cwd(), 'content', 'answers', name), 'utf8');
  return readSamples(
    name,
    file,
    [...points, ...mistakes].map(({ id }) => id),
  );
}

const models = perProcess('graders', () => new Map<string, Model>());

/** Call this while the learner is still answering, so that they do not wait for the learning. */
export function prepareGrader(questionId: string): Model {
  const rubric = rubricOf(questionId);
  const before = models.get(questionId);
  if (before && isDeepStrictEqual(before.rubric, rubric)) return before;
  const model = train(rubric, samplesOf(questionId));
  models.set(questionId, model);
  return model;
}

/** `replyTo` is the point or mistake whose follow-up the text answers. */
export function hearAnswer(questionId: string, text: string, replyTo?: string): Hearing {
  return hear(prepareGrader(questionId), text, replyTo);
}
