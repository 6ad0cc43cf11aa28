// The engine's attack on a template's design. A test has run each of them, so its verdict is known beforehand.
import type { ReactNode } from 'react';
import { ReportBody, RunFigure } from '#components/design/attack-report.tsx';
import { useDesignAttack } from '#components/design/use-design-attack.ts';
import { Fold } from '#components/ui/fold.tsx';
import type { Design } from '#lib/practice/attack/design.ts';
import { withUnits } from '#lib/units.ts';

type Props = { readonly questionId: string; readonly design: Design };

/** Only the run: the rest of the report spells out the design, which has the answers to later blanks. */
export function BreakingRun({ questionId, design }: Props): ReactNode {
  const { result } = useDesignAttack(questionId, design, true);
  return result?.verdict === 'broken' && result.run && <RunFigure run={result.run} />;
}

export function HoldingRun({ questionId, design }: Props): ReactNode {
  const { result } = useDesignAttack(questionId, design, true);
  return (
    <div className="mt-2 min-h-14">
      {result?.verdict === 'holds' && (
        <Fold heading="See it hold" note={null} style={{ margin: 0 }}>
          <p className="font-medium">{withUnits(result.title)}</p>
          <ReportBody report={result} />
        </Fold>
      )}
    </div>
  );
}
