// The paragraph that fills in. Where it stands above the options, it scrolls within its sheet and leaves them room.
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { type Paragraph, shortNameOf } from '#lib/practice/template/paragraph.ts';
import type { AskedBlank, Filling } from '#lib/practice/template/template.ts';
import type { Blank } from '#lib/practice/template/whole-answer.ts';
import { FormText } from '../form-text.tsx';
import { Sentence } from '../whole-answer.tsx';
import { FilledWords } from './built-answer.tsx';

type Props = {
  readonly paragraph: Paragraph;
  readonly filling: Filling;
  readonly current: AskedBlank;
  readonly isAnswered: boolean;
};

/** About a line of the form stays in sight below the blank. The words before it matter more. */
const belowBlankPx = 40;

export function ParagraphSheet({ paragraph, filling, current, isAnswered }: Props): ReactNode {
  const view = useRef<HTMLElement>(null);
  const gap = useRef<HTMLSpanElement>(null);
  const { blank, options } = current;

  // biome-ignore lint/correctness/useExhaustiveDependencies: these move the blank
  useLayoutEffect(() => {
    function follow(): void {
      if (!view.current || !gap.current) return;
      const { offsetTop, offsetHeight } = gap.current;
      view.current.scrollTop = offsetTop + offsetHeight + belowBlankPx - view.current.clientHeight;
    }
    follow();
    // A font, a translation or a turned phone moves it too.
    const observer = new ResizeObserver(follow);
    observer.observe(view.current!.firstElementChild!);
    return () => observer.disconnect();
  }, [blank, isAnswered]);

  function show(one: Blank): ReactNode {
    const words = <FilledWords filling={filling} blank={one} />;
    if (one !== blank) return words;
    return (
      <span ref={gap} id="blank" className="scroll-mt-20 lg:scroll-mt-[100vh]">
        {isAnswered ? (
          words
        ) : (
          <span className="template-blank" aria-current="step">
            <span className="sr-only">open blank: </span>
            {shortNameOf(blank)}
          </span>
        )}
      </span>
    );
  }

  return (
    <div className="raised-sheet template-sheet" data-options={options.length}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section ref={view} aria-label="Your design in words" tabIndex={0}>
        <p key={`${blank.name} ${isAnswered}`}>
          <Sentence parts={paragraph.built} show={show} />
          <span className="text-muted">
            <FormText text={paragraph.form} isBoxed />
          </span>
        </p>
      </section>
    </div>
  );
}
