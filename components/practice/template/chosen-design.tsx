// The design that a checked template describes: its diagram, and the engine's attack on it.
import type { ReactNode } from 'react';
import { ReportBody } from '#components/design/attack-report.tsx';
import { useDesignAttack } from '#components/design/use-design-attack.ts';
import { Picture } from '#components/diagram/picture.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { describe } from '#lib/diagram/describe.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import type { Design } from '#lib/practice/attack/design.ts';
import { diagramOfDesign } from '#lib/practice/design/diagram.ts';
import type { AnswerTemplate } from '#lib/practice/template/template.ts';
import { withUnits } from '#lib/units.ts';

type Props = { readonly template: AnswerTemplate; readonly design: Design; readonly isMet: boolean };

export function ChosenDesign({ template: { questionId, target }, design, isMet }: Props): ReactNode {
  const { result } = useDesignAttack(questionId, design, true);
  const diagram = diagramOfDesign(design, target);
  return (
    <section aria-label="Your design">
      <Picture drawing={{ svg: svgOf(diagram, 'whole'), text: describe(diagram, 'whole') }} className="mb-4" />
      <div className="min-h-14">
        {result?.verdict === (isMet ? 'holds' : 'broken') && (
          <Fold heading={isMet ? 'See it hold' : 'See it break'} note={null} style={{ margin: 0 }}>
            <p className="font-medium">{withUnits(result.title)}</p>
            <ReportBody report={result} />
          </Fold>
        )}
      </div>
    </section>
  );
}
