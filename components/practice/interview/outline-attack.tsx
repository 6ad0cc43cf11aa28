// The attack on the outline that the grader read from an answer. It can be misread, so it decides no verdict.
import type { ReactNode } from 'react';
import { ReportBody } from '#components/design/attack-report.tsx';
import { useDesignAttack } from '#components/design/use-design-attack.ts';
import { Fold } from '#components/ui/fold.tsx';
import { targetOf } from '#content/attacks.ts';
import type { Design } from '#lib/practice/attack/design.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { latestAnswerOf, subjectOf } from '#lib/practice/interview/interview.ts';
import type { LiveInterview } from './use-interview.ts';

export function OutlineAttack({ live: { questionId, rubric, interview } }: { live: LiveInterview }): ReactNode {
  const target = targetOf(questionId);
  const design = target.isModelled && designOfTurn(subjectOf(rubric, target), latestAnswerOf(interview));
  return design && <BreakingRun questionId={questionId} design={design} />;
}

function BreakingRun({ questionId, design }: { questionId: string; design: Design }): ReactNode {
  const { result } = useDesignAttack(questionId, design, true);
  // The outline of most flawed answers holds too, so only a run that breaks says anything.
  if (result?.verdict !== 'broken') return null;
  return (
    <Fold heading="What may break your design" style={{ margin: 0 }}>
      <p className="text-muted">It is a guess from your words, and may be wrong.</p>
      {/* Its conclusion is a question, which has no field here. */}
      <ReportBody report={{ ...result, conclusion: '' }} />
    </Fold>
  );
}
