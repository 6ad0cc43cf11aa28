// What `grade --ask` prints about a clarifying question.
import { hearInquiry } from '#lib/node/course/practice/clarifying.ts';
import type { MockTopic } from '#lib/practice/interview/mock.ts';
import { topicWords } from '#lib/practice/mock/wording.ts';
import { UsageError } from '../usage-error.ts';

const questionsOn = (topics: readonly MockTopic[]): string =>
  topics.map((topic) => `\n  ${topic}: ${topicWords[topic].question}`).join('');

export function topicsReport(text: string, json: boolean): string {
  if (text.trim() === '') throw new UsageError('The question is empty. Try: npm run grade -- --ask < question.txt');
  const { kind, topics, guesses } = hearInquiry({ text });
  if (json) return JSON.stringify({ topics });
  if (topics.length > 0) return `It asks:${questionsOn(topics)}`;
  if (kind === 'none') return 'That is no question about the case.';
  if (kind === 'unsure' && guesses.length > 0) return `Did you mean …?${questionsOn(guesses)}`;
  return 'The case has no fact on that. Assume what you like.';
}
