// The answer as far as it is built, and at the end its verdict and its design. It opens on the general form.
import type { ReactNode } from 'react';
import { Picture } from '#components/diagram/picture.tsx';
import { answerWithLock, answerWithoutLock } from '#content/cheat-sheet.ts';
import { describe } from '#lib/diagram/describe.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import { type Design, isLeased } from '#lib/practice/attack/design.ts';
import { diagramOfDesign } from '#lib/practice/design/diagram.ts';
import { inWords } from '#lib/practice/interview/wording.ts';
import { type AnswerTemplate, type Filling, firstMissesIn } from '#lib/practice/template/template.ts';
import type { Blank } from '#lib/practice/template/whole-answer.ts';
import { FormText } from '../form-text.tsx';
import { AnswerText, RightWords } from '../whole-answer.tsx';
import { DesignRun } from './design-run.tsx';

/** Neither form describes a row lock or a counter, for example. */
function formOf({ lock, check }: Design): string | null {
  if (isLeased(lock)) return answerWithLock;
  return lock === 'none' && ['conditional', 'unique', 'idempotency-key'].includes(check) ? answerWithoutLock : null;
}

function GeneralForm({ answer, asked }: Filling): ReactNode {
  const hasTool = asked[0]!.isFilled;
  const form = hasTool ? formOf(answer.design) : answerWithLock;
  // The empty cell keeps the options in their column.
  if (!form) return <div />;
  return (
    <section aria-labelledby="form" className="border-l-2 border-line pl-3">
      <h2 id="form" className="text-sm font-[600]">
        The general form
      </h2>
      <p className="font-serif text-[0.9375rem]/snug lg:mt-1 lg:text-xl/[1.65]">
        <FormText text={form} />
      </p>
      {!hasTool && <p className="mt-1 text-sm text-muted">Without a lock, say what enforces the rule instead.</p>}
    </section>
  );
}

/** Later sentences would give the open blank away. */
export function BuiltAnswer({ filling }: { filling: Filling }): ReactNode {
  const { answer, open } = filling;
  const sentences = answer.paragraphs.flat();
  const built = sentences.slice(0, open && sentences.findIndex((parts) => parts.includes(open.blank)));
  if (built.length === 0) return <GeneralForm {...filling} />;
  const isMissed = (blank: Blank): boolean => filling.asked.some((one) => one.blank === blank && one.misses.length > 0);
  const paragraphs = answer.paragraphs
    .map((all) => all.filter((one) => built.includes(one)))
    .filter((all) => all.length > 0);
  return (
    <section aria-label="Your design in words">
      <AnswerText answer={{ paragraphs }} show={(blank) => <RightWords blank={blank} isMissed={isMissed(blank)} />} />
    </section>
  );
}

export function ChoicesVerdict({ filling }: { filling: Filling }): ReactNode {
  const all = filling.asked.length;
  const missed = firstMissesIn(filling).length;
  return (
    <section aria-label="Verdict" tabIndex={-1} className="mb-3 outline-none!">
      <h2 className="font-serif text-2xl/tight font-[620]">
        {missed === 0 ? `Your ${inWords(all, 'choice')} are right` : `${all - missed} of ${all} right on the first try`}
      </h2>
      <p className="mt-1 text-sm text-muted">
        {missed > 0 && 'The underlined words are the ones that you missed. '}Read the answer aloud once.
      </p>
    </section>
  );
}

export function BuiltDesign({ template, filling }: { template: AnswerTemplate; filling: Filling }): ReactNode {
  const { design } = filling.answer;
  const diagram = diagramOfDesign(design, template.target);
  return (
    <section aria-label="Your design">
      <Picture drawing={{ svg: svgOf(diagram, 'whole'), text: describe(diagram, 'whole') }} className="mb-4" />
      <DesignRun questionId={template.questionId} design={design} verdict="holds" />
    </section>
  );
}
