// A mock interview at the stage it has reached. Other viewers than its owner get “not found”.

import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { SpokenInterview } from '#components/practice/interview/interview.tsx';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { shownExercise } from '#lib/node/course/code/shown-exercise.ts';
import { answerFigure } from '#lib/node/course/diagrams/drawings.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { strongAnswer } from '#lib/node/course/practice/strong-answer.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findMock, findMockBefore } from '#lib/node/store/attempts.ts';
import { type MockSummary, summaryOf } from '#lib/practice/mock/report.ts';
import { savedInterview } from '../../[id]/interview-props.ts';

export const metadata: Metadata = { title: 'Your mock interview' };

async function lastMockOf(userId: string, before: Date): Promise<MockSummary | undefined> {
  const last = await findMockBefore(userId, before);
  if (!last?.interview?.mock || !questionById(last.questionId)) return undefined;
  const { rubric, interview } = await savedInterview(userId, last);
  return summaryOf(rubric, interview, last.interview.mock);
}

export default async function MockAttemptPage({ params }: { params: Promise<{ attempt: string }> }) {
  const who = await viewer();
  const attempt = who && (await findMock(who.id, (await params).attempt));
  const question = attempt && questionById(attempt.questionId);
  if (!who || !attempt || !question) notFound();
  const lastMock = await lastMockOf(who.id, attempt.at);
  const ending = {
    asks: question.asks,
    prompt: question.prompt,
    strong: strongAnswer(question),
    figure: answerFigure(question.id),
    earlier: [],
    lastMock,
  };
  const saved = await savedInterview(who.id, attempt);
  const { stage, mock } = saved.interview;
  const exercise = stage !== 'end' && mock?.code ? exerciseById(mock.code.exercise) : undefined;
  return <SpokenInterview saved={saved} ending={ending} exercise={exercise && (await shownExercise(exercise))} />;
}
