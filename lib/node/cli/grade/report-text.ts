// The result of `npm run grade` as text. It calls nothing right: each heard point comes with its test.
import type { Evidence } from '#lib/practice/claim.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import type { GradeReport } from './report.ts';

/** Control characters are left out, so that an answer cannot send commands to the terminal. */
const quotes = (evidence: readonly Evidence[]): string[] =>
  evidence.map(({ text }) => `  “${text.replace(/[\s\p{Cc}]+/gu, ' ')}”`);

/** The engine runs only an outline, which can hold although the answer has a mistake. */
function attackLines({ attack: { verdict, design, why } }: GradeReport): string[] {
  if (verdict !== 'broken') return [];
  return [`Attack on this outline, without your details: ${design}`, `  ${why}`];
}

function closingLines(report: GradeReport): string[] {
  const { closes, nextLevel, probes, bar } = report;
  if (closes !== undefined)
    return [closes ? 'The reply addresses the question. Check its details yourself.' : 'The question is still open.'];
  return [
    ...(nextLevel ? [`Not heard, for ${nextLevel.level}:`, ...nextLevel.advice.map((advice) => `  ${advice}`)] : []),
    ...attackLines(report),
    'The interviewer would ask:',
    ...probes.map(({ question }) => `  ${question}`),
    bar === 'to-check'
      ? 'Senior bar to check: it needs every point, and your “Yes” to each check.'
      : 'Senior bar not met by what was heard.',
  ];
}

export function reportText(rubric: Rubric, report: GradeReport): string {
  const { points, misconceptions, doubtful } = report;
  return [
    ...rubric.points.flatMap(({ id, label, test }) => {
      const heard = points.find((point) => point.id === id && point.met);
      return heard ? [`Heard: ${label}`, ...quotes(heard.evidence), `  Check: ${test}`] : [];
    }),
    ...misconceptions.flatMap(({ label, evidence, correction }) => [
      `Wrong: ${label}`,
      ...quotes(evidence),
      `  ${correction}`,
    ]),
    ...doubtful.flatMap(({ label, evidence }) => [`Unsure: ${label}`, ...quotes(evidence)]),
    ...closingLines(report),
  ].join('\n');
}
