// An attempt as one text, for a friend or an assistant to review. It leaves out the verdict, which would sway them.
import type { Rubric } from '../rubric.ts';
import { isRewritten } from './findings.ts';
import { type Interview, latestAnswerOf } from './interview.ts';
import { transcriptOf } from './transcript.ts';

const request =
  'Please review my answer to this system design interview question. Does my design meet each requirement? ' +
  'If it can fail, give the steps of a case in which it does.';

const bullets = (lines: readonly string[]): string[] => lines.map((line) => `- ${line}`);
const part = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [[`## ${title}`, ...lines].join('\n')] : [];

/** A mock has a prompt of its own. A rewritten answer stands without the replies, which it may have taken back. */
export function secondOpinionText(rubric: Rubric, prompt: string, interview: Interview): string {
  const { mock } = interview;
  const replies = transcriptOf(rubric, interview).flatMap(({ question, reply }) =>
    reply ? [`Interviewer: ${question}`, `Me: ${reply}`] : [],
  );
  return [
    request,
    ...part('The question', [mock?.prompt ?? prompt]),
    ...part('The facts', bullets(mock?.facts.map(({ text }) => text) ?? [])),
    ...part('The requirements', bullets(rubric.points.map(({ text }) => text))),
    ...part('My answer', [latestAnswerOf(interview).text]),
    ...part('My replies', isRewritten(interview) ? [] : replies),
  ].join('\n\n');
}
