// `grade --model`: adds a language model's reading to the report, whether or not that model has passed its check.
import type { CourseQuestion } from '#lib/node/course/practice/questions.ts';
import { failureLineOf } from '#lib/node/model/client.ts';
import { type LanguageModel, languageModelOf, noModelSet } from '#lib/node/model/model.ts';
import { loneAnswer, readByModel } from '#lib/node/model/read.ts';
import { readSettings } from '#lib/node/settings/read.ts';
import { findingsOf, isOpen, isSettled, type PointFinding, wasCalledRight } from '#lib/practice/interview/findings.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { withReading } from '#lib/practice/interview/readings.ts';
import { verdictOf } from '#lib/practice/verdict/verdict.ts';
import { UsageError } from '../usage-error.ts';
import type { GradeReport } from './report.ts';

function settingsModel(): LanguageModel | null {
  try {
    return languageModelOf(readSettings());
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

/** The model is unsure, or a rule contradicts its “right”. */
function isUndecided(finding: PointFinding): boolean {
  const { faults, read, flaw } = finding;
  return faults.length > 0 ? wasCalledRight(read) : isOpen(finding) || flaw?.isSure === false;
}

function barOf(question: CourseQuestion, interview: Interview): GradeReport['bar'] {
  if (verdictOf(question, interview).isMet) return 'met';
  const left = findingsOf(question, interview).filter((one) => (one.isExpected || one.flaw) && !isSettled(one));
  return left.length > 0 && left.every(isUndecided) ? 'to-check' : 'not-met';
}

/** It reads the settings at once, so that nobody types an answer in vain. */
export function modelGrader(): (question: CourseQuestion, text: string, report: GradeReport) => Promise<GradeReport> {
  const model = settingsModel();
  if (!model) throw new UsageError(noModelSet);
  return async (question, text, report) => {
    if (text.trim() === '') return report;
    const unread = loneAnswer(question, text.replaceAll('\r\n', '\n').trim());
    const outcome = await readByModel(model, question, unread);
    if ('failure' in outcome) {
      console.error(`${failureLineOf(outcome)} This is the result without it.`);
      return report;
    }
    const interview = withReading(unread, outcome.reading);
    const points = findingsOf(question, { ...interview, level: 'staff' }).flatMap((finding) => {
      const { point, state, read } = finding;
      if (!read || state === 'no-lock') return [];
      return { id: point.id, ...read, result: isUndecided(finding) ? 'unsure' : read.result };
    });
    const whatIf = outcome.reading.whatIf ?? null;
    return { ...report, bar: barOf(question, interview), model: { name: model.name, points, whatIf } };
  };
}
