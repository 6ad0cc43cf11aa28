// The finished answer, its count and its design.
import type { ReactNode } from 'react';
import { ReportBody } from '#components/design/attack-report.tsx';
import { useDesignAttack } from '#components/design/use-design-attack.ts';
import { Picture } from '#components/diagram/picture.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { describe } from '#lib/diagram/describe.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import { diagramOfDesign } from '#lib/practice/design/diagram.ts';
import { type AnswerTemplate, countOf, type Filling, firstMissesIn } from '#lib/practice/template/template.ts';
import type { Blank } from '#lib/practice/template/whole-answer.ts';
import { withUnits } from '#lib/units.ts';
import { AnswerText, RightWords } from '../whole-answer.tsx';

/** Only a right first pick is green. A blank above the learner's level was not asked, and is plain text. */
export function FilledWords({ filling, blank }: { filling: Filling; blank: Blank }): ReactNode {
  const asked = filling.asked.find((one) => one.blank === blank);
  if (!asked || asked.misses.length > 0) return <RightWords blank={blank} isMissed={asked !== undefined} />;
  return (
    <span className="rounded-[3px] bg-right-soft box-decoration-clone [&_code]:bg-transparent">
      <RightWords blank={blank} />
    </span>
  );
}

/** It has no green, so that it is easy to read aloud and the misses stand out. */
export function BuiltAnswer({ filling }: { filling: Filling }): ReactNode {
  const missed = filling.asked.filter(({ misses }) => misses.length > 0).map(({ blank }) => blank);
  return (
    <section aria-label="Your design in words" className="raised-sheet sm:py-5">
      <AnswerText
        answer={filling.answer}
        show={(blank) => <RightWords blank={blank} isMissed={missed.includes(blank)} />}
        className="font-serif text-base/[1.6] wrap-anywhere sm:text-lg/[1.55]"
      />
    </section>
  );
}

export function ChoicesVerdict({ filling }: { filling: Filling }): ReactNode {
  const [share, words] = countOf(filling);
  return (
    <section aria-label="Verdict" tabIndex={-1} className="mb-4 outline-none!">
      <h2 className="font-serif text-lg sm:text-xl">
        <b className="mr-1 text-[2.875rem]/none font-[600] sm:text-[4rem]/none">{share}</b> {words}
      </h2>
      <p className="mt-2 text-sm text-muted">
        {firstMissesIn(filling).length > 0 && 'You missed the underlined words. '}Read it aloud once, for the gist.
      </p>
    </section>
  );
}

/** A test has run the attack on each template's design, so its verdict is known beforehand. */
export function BuiltDesign({ template, filling }: { template: AnswerTemplate; filling: Filling }): ReactNode {
  const { design } = filling.answer;
  const { result } = useDesignAttack(template.questionId, design, true);
  const diagram = diagramOfDesign(design, template.target);
  return (
    <section aria-label="Your design">
      <Picture drawing={{ svg: svgOf(diagram, 'whole'), text: describe(diagram, 'whole') }} className="mb-4" />
      <div className="mt-2 min-h-14">
        {result?.verdict === 'holds' && (
          <Fold heading="See it survive the faults" style={{ margin: 0 }}>
            <p className="font-medium">{withUnits(result.title)}</p>
            <ReportBody report={result} />
          </Fold>
        )}
      </div>
    </section>
  );
}
