// One question per page. Each answer is a link that adds it to the address, so that the page works without script, the
// browser's back button works, and the address can be shared at any point.
import Link from 'next/link';
import { Options, type ShownOption } from '#components/question/options.tsx';
import { Question } from '#components/question/question.tsx';
import { RoundHead } from '#components/question/round-head.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { wizardHref } from '#lib/wizard/address.ts';
import { unlisted, unsure, withReply } from '#lib/wizard/given.ts';
import type { QuestionPage } from '#lib/wizard/page.ts';
import type { Answers, Tree, WizardChoice } from '#lib/wizard/tree.ts';
import { PathDrawing } from './path-drawing.tsx';

export const wizardTitle = 'Which lock should I use?';

/** `href` is for an option that is no answer to this question. */
type Option = Pick<WizardChoice, 'id' | 'label' | 'hint'> & { readonly key?: string; readonly href?: string };

const notSure = { label: 'Not sure', key: 'u' };

/** What to choose when no answer fits. */
function waysOut(tree: Tree, { isComplete, unsure: simpler }: QuestionPage['question']): readonly Option[] {
  const none: Option = { id: unlisted, label: 'None of these', hint: 'My case is different', key: 'n' };
  if (simpler) return [...(isComplete ? [] : [none]), { ...notSure, id: unsure, hint: 'Ask me something simpler' }];
  if (isComplete || !tree.opening) return [];
  const href = wizardHref(tree, { [tree.opening.question]: tree.opening.other });
  return [{ ...none, label: 'Something else', hint: 'Ask me the general questions', href }];
}

function optionsOf(tree: Tree, { question, pending }: QuestionPage): readonly Option[] {
  if (pending === null) return [...question.choices, ...waysOut(tree, question)];
  return [
    { id: withReply(pending.value, 'yes'), label: 'Yes', hint: '' },
    { id: withReply(pending.value, 'no'), label: 'No', hint: '' },
    { ...notSure, id: withReply(pending.value, unsure), hint: 'Assume no for now' },
  ];
}

function backHref(tree: Tree, answers: Answers, { question, pending, before }: QuestionPage): string | null {
  if (pending === null) return before && wizardHref(tree, answers, before.id);
  if (pending.before === null) return wizardHref(tree, answers, question.id);
  return wizardHref(tree, { ...answers, [question.id]: pending.before });
}

function progress({ number, atMost, pending }: QuestionPage): string {
  if (pending !== null) return `Question ${number}, made simpler`;
  if (atMost === null) return 'Change this answer';
  if (atMost === 0) return `Question ${number}, the last one`;
  return `Question ${number}, at most ${atMost} more`;
}

export function WizardQuestion({ tree, answers, page }: { tree: Tree; answers: Answers; page: QuestionPage }) {
  const { question, chosen, pending, path, settled } = page;
  const back = backHref(tree, answers, page);
  const isOpening = path.length === 0 && question.id === tree.opening?.question;
  const options = optionsOf(tree, page).map(
    ({ id, label, hint, key, href }): ShownOption => ({
      id,
      text: label,
      hint,
      key,
      href: href ?? wizardHref(tree, { ...answers, [question.id]: id }),
      ...(id === chosen?.id && { state: 'chosen', verdict: 'Your current answer' }),
    }),
  );
  return (
    <article className="page page-round">
      <RoundHead
        name="Wizard"
        about={isOpening ? wizardTitle : undefined}
        place={isOpening ? 'Question 1' : progress(page)}
      />
      <Question
        key={`${question.id} ${pending?.value}`}
        title={pending?.simpler.text ?? question.text}
        className="border-t border-line pt-3 sm:pt-6"
      >
        <p className="mt-1 text-[0.9375rem]/snug text-muted sm:text-base">
          <InlineCode text={pending?.simpler.hint ?? question.why} />
        </p>
        <Options options={options}>
          {back && <Link href={back}>Back</Link>}
          {chosen && (
            <Link href={wizardHref(tree, answers)}>
              {settled ? 'Keep this answer and see the result' : 'Keep this answer'}
            </Link>
          )}
          {Object.keys(answers).length > 0 && <Link href={wizardHref(tree, {})}>Start again</Link>}
        </Options>
      </Question>
      <PathDrawing tree={tree} answers={answers} path={path} asked={question.id} className="mt-4 max-w-[26rem]" />
    </article>
  );
}
