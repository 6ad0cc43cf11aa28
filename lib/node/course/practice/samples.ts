// What the grader learns from: content/answers/*.txt, and the ids and ideas of the rubrics.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { labelledQuestion } from '#lib/practice/learning/outline.ts';
import type { LabelledCourse, QuestionSamples } from '#lib/practice/learning/prepare.ts';
import { readSamples, type Sample } from '#lib/practice/learning/samples.ts';
import { gapsOf } from '#lib/practice/rubric.ts';
import { allQuestions } from './questions.ts';
import { rubricOf } from './rubrics.ts';

/**
 * The shared weights and the networks are learnt from these, so a change to their samples moves close verdicts in every
 * question. A new question does not belong here: it gets a small file of its own, and moves no other verdict.
 */
export const foundingQuestions: readonly string[] = [
  'booking',
  'cache-stampede',
  'cron',
  'file',
  'flash-sale',
  'hotel-stay',
  'kubernetes-leader',
  'leader',
  'lock-service',
  'long-job',
  'payments',
  'rate-limit',
  'redis-lock',
  'transfer',
];

export function samplesOf(questionId: string): readonly Sample[] {
  const name = `${questionId}.txt`;
  const file = readFileSync(path.join(process.cwd(), 'content', 'answers', name), 'utf8');
  return readSamples(
    name,
    file,
    gapsOf(rubricOf(questionId)).map(({ id }) => id),
  );
}

const labelled = (id: string): QuestionSamples => labelledQuestion(id, rubricOf(id), samplesOf(id));

export const foundingCourse = (): LabelledCourse => foundingQuestions.map(labelled);

export const furtherCourse = (): LabelledCourse =>
  allQuestions().flatMap(({ id }) => (foundingQuestions.includes(id) ? [] : labelled(id)));
