'use client';
// During an evening, a lesson shows only the passages that are planned for tonight, and says where they end.
import { type ReactNode, useLayoutEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { useEvening } from '#lib/browser/evening.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { intro } from '#lib/plan/types.ts';
import { StepEnd } from './step-end.tsx';

type Block = { readonly element: Element; readonly passage: string | null; readonly section: string };

/** The blocks of the lesson with their passages. The folds of extra exercises belong to none. */
function blocksOf(text: Element): readonly Block[] {
  let section = intro;
  return [...text.children].map((element) => {
    if (element.matches('.section-head')) section = element.querySelector('h2')?.id ?? section;
    const passage = element.matches('.fold') ? element.querySelector('summary h3')?.id || null : section;
    return { element, passage, section };
  });
}

/** By position, because a demo or a quiz replaces its element when it loads. */
function styleFor(blocks: readonly Block[], passages: readonly string[]): string {
  const isRead = ({ passage }: Block): boolean => passage !== null && passages.includes(passage);
  const sections = new Set(blocks.filter(isRead).map(({ section }) => section));
  const hidden = blocks.flatMap((block, at) =>
    isRead(block) || (block.element.matches('.section-head') && sections.has(block.section))
      ? []
      : `[data-lesson-text] > :nth-child(${at + 1})`,
  );
  const outside = ['[data-whole-lesson]', ...(passages.includes(intro) ? [] : ['[data-lesson-question]'])];
  return `${[...hidden, ...outside].join()}{display:none}`;
}

export function TonightsPart({ slug }: { slug: string }): ReactNode {
  const evening = useEvening();
  const step = evening?.steps[currentStep(evening)];
  const [isWhole, setWhole] = useState(false);
  const anchors = (!isWhole && step?.kind === 'lesson' && step.id === slug && step.passages?.join(' ')) || '';
  const [style, setStyle] = useState('');
  useLayoutEffect(() => {
    const text = document.querySelector('[data-lesson-text]');
    const blocks = anchors && text ? blocksOf(text) : [];
    const passages = anchors.split(' ');
    for (const { element, passage } of blocks) {
      if (element instanceof HTMLDetailsElement && passages.includes(passage ?? '')) element.open = true;
    }
    setStyle(blocks.length > 0 ? styleFor(blocks, passages) : '');
  }, [anchors]);
  return (
    <>
      {style && <style>{style}</style>}
      {style && (
        <p className="mt-8 flex flex-wrap items-center gap-x-4 border-t border-ink pt-2 text-muted">
          That is all of this lesson for tonight.
          <Button variant="plain" className="px-0!" onClick={() => setWhole(true)}>
            Show the rest
          </Button>
        </p>
      )}
      <StepEnd kind="lesson" id={slug} />
    </>
  );
}
