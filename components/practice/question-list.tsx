// Every practice question with its state, and one button for the step that follows from it.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { answerStateWords } from '#lib/plan/progress/answer-state.ts';
import type { Answer } from '#lib/plan/progress/readiness.ts';
import { helpHref } from './help-links.tsx';

export type ListedQuestion = {
  readonly id: string;
  readonly title: string;
  readonly asks: string;
  readonly state: Answer['state'] | undefined;
  /** The address of an answer that the learner has left halfway. */
  readonly openHref: string | undefined;
};

function nextStepOf({ id, state, openHref }: ListedQuestion): readonly [words: string, href: string] {
  if (openHref) return ['Continue', openHref];
  if (!state) return ['Start', helpHref(id, 'template')];
  if (state === 'ready') return ['Try a mock', helpHref(id, 'mock')];
  return [state === 'template' ? 'Answer' : 'Answer again', helpHref(id, 'words')];
}

export function QuestionList({ questions }: { readonly questions: readonly ListedQuestion[] }): ReactNode {
  return (
    <ol>
      {questions.map((question) => {
        const { id, title, asks, state } = question;
        const [words, href] = nextStepOf(question);
        return (
          <li key={id} className="grid grid-cols-[1fr_7.5rem] items-center gap-x-4 border-b border-line py-3">
            <div>
              <h3 className="font-serif text-lg/snug font-[580]">{title}</h3>
              <p className="text-sm text-muted">{asks}</p>
            </div>
            <div className="grid gap-1 text-center text-sm">
              <Anchor href={href} aria-label={`${words}: ${title}`} className={buttonClass('quiet', 'small')}>
                {words}
              </Anchor>
              <p className={state === 'ready' ? 'font-medium text-held' : state ? 'font-medium' : 'text-muted'}>
                {state ? answerStateWords[state] : 'not tried'}
              </p>
            </div>
          </li>
        );
      })}
    </ol>
  );
}
