// Reads content/clarifying, the labelled questions that the mock's interviewer learns from: a file for each label, and
// a question on each line.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { perProcess } from '#lib/node/per-process.ts';
import type { MockTopic } from '#lib/practice/interview/mock.ts';
import type { HeardQuestion, Inquiry } from '#lib/practice/mock/asking.ts';
import { hearQuestion } from '#lib/practice/mock/hear-question.ts';
import { type LabelledQuestion, learnTopics, questionLabels, type TopicModel } from '#lib/practice/mock/topic-model.ts';

export const linesOf = (name: string): readonly string[] =>
  readFileSync(path.join(process.cwd(), 'content', 'clarifying', `${name}.txt`), 'utf8')
    .split(/\r?\n/)
    .filter((line) => line !== '' && !line.startsWith('#'));

export const labelledQuestions = (): readonly LabelledQuestion[] =>
  questionLabels.flatMap((label) => linesOf(label).map((text) => ({ text, label })));

const learn = (): TopicModel => learnTopics(labelledQuestions(), linesOf('related-words'));

const modelFile = (): string => path.join(/* turbopackIgnore: true */ process.cwd(), 'dist', 'trees', 'topics.bin');

/** Learning takes a second, so the build does it. */
export function writeTopicModel(): void {
  mkdirSync(path.dirname(modelFile()), { recursive: true });
  writeFileSync(modelFile(), serialize(learn()));
}

export const topicModel = (): TopicModel =>
  perProcess('topic-model', () =>
    process.env.NODE_ENV === 'production' ? deserialize(readFileSync(modelFile())) : learn(),
  );

export const hearInquiry = (inquiry: Inquiry, effectIn?: MockTopic): HeardQuestion =>
  'hint' in inquiry
    ? { kind: 'picked', topics: [inquiry.hint], guesses: [] }
    : hearQuestion(topicModel(), inquiry.text, inquiry.topics, effectIn);
