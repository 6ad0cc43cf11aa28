// The paragraph to say. Filled blanks are underlined, and empty ones ask to be filled.
import type { ReactNode } from 'react';
import { type BlankName, type Blanks, pieces, type TemplateWords } from '#lib/practice/template/template.ts';

const prompts: Partial<Record<BlankName, string>> = {
  useCase: 'which use case?',
  cost: 'do what?',
  check: 'say how',
  reason: 'say why',
  ttl: 'how long?',
  heartbeat: 'how often?',
  fencing: 'what happens?',
  outage: 'do what?',
};

/** A press on a blank leads to its field. */
export function Paragraph({ blanks, words }: { blanks: Blanks; words: TemplateWords }): ReactNode {
  const goTo = (blank: BlankName): void => {
    const field = document.getElementById(`blank-${blank}`);
    field?.closest('details')?.setAttribute('open', '');
    field?.focus();
  };
  const parts = pieces(blanks, words).map(({ text, blank, open }, at) => {
    if (blank === undefined || blank === 'notes') return text;
    if (!open) {
      return (
        <span key={at} className="underline decoration-line decoration-2 underline-offset-4">
          {text}
        </span>
      );
    }
    return (
      <button key={at} type="button" className="text-accent underline underline-offset-4" onClick={() => goTo(blank)}>
        [{prompts[blank]}]
      </button>
    );
  });
  return <p className="font-serif text-[1.0625rem]/[1.45] wrap-anywhere lg:text-xl/[1.6]">{parts}</p>;
}
