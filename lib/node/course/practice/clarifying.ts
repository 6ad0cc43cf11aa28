// Reads content/clarifying, the labelled questions that the mock's interviewer learns from: a file for each label, and
// a question on each line.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { perProcess } from '#lib/node/per-process.ts';
import type { MockTopic } from '#lib/practice/interview/mock.ts';
import type { HeardQuestion, Inquiry } from '#lib/practice/mock/asking.ts';
import { hearQuestion } from '#lib/practice/mock/hear-question.ts';
import { type LabelledQuestion, learnTopics, questionLabels, type TopicModel } from '#lib/practice/mock/topic-model.ts';
import { builtValue } from '../mdx/built.ts';

export const linesOf = (name: string): readonly string[] =>
  readFileSync(path.join(process.cwd(), 'content', 'clarifying', `${name}.txt`), 'utf8')
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'));

export const labelledQuestions = (): readonly LabelledQuestion[] =>
  questionLabels.flatMap((label) => linesOf(label).map((text) => ({ text, label })));

export const topicModel = (): TopicModel =>
  builtValue('topics', 'model') ??
  perProcess('topic-model', () => learnTopics(labelledQuestions(), linesOf('related-words')));

export const hearInquiry = (inquiry: Inquiry, effectIn?: MockTopic): HeardQuestion =>
  'hint' in inquiry
    ? { kind: 'picked', topics: [inquiry.hint], guesses: [] }
    : hearQuestion(topicModel(), inquiry.text, inquiry.topics, effectIn);
