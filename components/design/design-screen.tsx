'use client';
// The one screen for a design: a few choices change its diagram and its sentence together, and one button attacks it.
// A “fix it” puzzle brings its choices as data.
import { type ReactNode, useEffect, useRef } from 'react';
import { Picture } from '#components/diagram/picture.tsx';
import { Segments } from '#components/ui/choice/segments.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import { describe } from '#lib/diagram/describe.ts';
import type { Diagram } from '#lib/diagram/diagram.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import type { DesignChoice } from '#lib/practice/design/choices.ts';
import { withUnits } from '#lib/units.ts';
import { type AttackReport, ReportBody } from './attack-report.tsx';
import type { AttackControl } from './use-attack.ts';

type Props<State> = {
  readonly diagram: Diagram;
  readonly choices: readonly DesignChoice<State>[];
  readonly onChoose: (state: State) => void;
  readonly sentence: string;
  readonly attack: AttackControl<AttackReport>;
  /** Why this design cannot be attacked. */
  readonly obstacle: string | null;
  /** The main button once the design holds. */
  readonly onward: ReactNode;
  /** They follow the sentence and the buttons, so that the buttons cover no field on a wide screen. */
  readonly children?: ReactNode;
};

const statusWords: Partial<Record<AttackControl<unknown>['status'], string>> = {
  searching: 'Testing…',
  stopped: 'Test stopped.',
  failed: 'The test could not run. Check your connection, or reload the page.',
};

export function DesignScreen<State>(props: Props<State>): ReactNode {
  const { diagram, choices, onChoose, sentence, attack, obstacle, onward, children } = props;
  const { status, result, start, stop } = attack;
  // On a laptop, a run that breaks the design goes below both columns, at their full width.
  const isWide = result?.run;
  const line = useRef<HTMLParagraphElement>(null);
  const words = obstacle ?? statusWords[status];
  const press = (): void => {
    if (status === 'searching') stop();
    else if (!obstacle) start();
    line.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <div data-columns="" className="grid grid-cols-1 gap-x-14 font-sans lg:grid-cols-[minmax(0,26rem)_minmax(0,1fr)]">
      <EnterClicksMainButton />
      <div
        className={`flex max-w-[26rem] flex-wrap gap-x-3 gap-y-2 lg:self-start ${isWide ? '' : 'lg:sticky lg:top-4'}`}
      >
        {/* Every design gets the same height, so that the choices stay under the thumb. */}

        <Picture
          drawing={{ svg: svgOf(diagram, 'whole'), text: describe(diagram, 'whole') }}
          className="h-54 w-full *:size-full sm:h-68"
        />
        {choices.map((choice) => (
          <Segments key={choice.name} choice={choice} onChoose={onChoose} />
        ))}
      </div>
      {isWide && (
        <div className="mt-3 lg:order-last lg:col-span-2 lg:mt-6 lg:[&_figure]:max-w-none">
          <Result report={result} />
        </div>
      )}
      <div className={isWide ? '' : 'max-lg:mt-3'}>
        <p ref={line} role="status" className={words ? 'mb-3 border-l-2 border-ink pl-3' : ''}>
          {words}
        </p>
        {result && !isWide && <Result report={result} />}
        <section
          aria-label="Your design in words"
          className="font-serif text-[1.0625rem]/[1.45] wrap-anywhere lg:text-xl/[1.6]"
        >
          {withUnits(sentence)}
        </section>
        <Actions>
          {result?.verdict === 'holds' ? (
            onward
          ) : (
            <MainButton onClick={press}>{status === 'searching' ? 'Stop' : 'Test this design'}</MainButton>
          )}
        </Actions>
        {children}
      </div>
    </div>
  );
}

/** It comes right after the choices, so that the learner can change one and attack again. */
function Result({ report }: { report: AttackReport }): ReactNode {
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    title.current?.focus({ preventScroll: true });
    title.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <section aria-label="Result of the test" className="mb-4 scroll-mt-4 border-b border-line pb-4">
      <h2 ref={title} tabIndex={-1} className="font-serif text-xl/snug font-[620] outline-none!">
        {report.title}
      </h2>
      <ReportBody report={report} />
    </section>
  );
}
