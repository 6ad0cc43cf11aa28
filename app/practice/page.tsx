// The learner's next question, and every question with its state.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { type NextQuestion, QuestionChooser } from '#components/practice/chooser/question-chooser.tsx';
import type { ListedQuestion } from '#components/practice/chooser/question-list.tsx';
import { FormText } from '#components/practice/form-text.tsx';
import { Sentence } from '#components/practice/whole-answer.tsx';
import { RefreshOnBack } from '#components/progress/refresh-on-back.tsx';
import { questionGroups } from '#lib/node/course/practice/question-groups.ts';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { resultsByQuestion } from '#lib/node/server/practice/attempts.ts';
import { loadReadiness } from '#lib/node/server/progress/readiness.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { type Help, helpAfter, nextQuestion } from '#lib/practice/help.ts';
import { paragraphOf, shortNameOf } from '#lib/practice/template/paragraph.ts';
import { type AnswerTemplate, fillingOf } from '#lib/practice/template/template.ts';
import { standingOf } from '#lib/progress/answer-state.ts';
import { type AnswerWork, nextAnswerOf, nextAnswerTo, nextQuestionWith, openHrefOf } from '#lib/progress/next-steps.ts';

export const metadata: Metadata = {
  title: 'Practice',
  description: 'Answer interview questions about distributed locks with a template, in your own words or in a mock.',
};
export const dynamic = 'force-dynamic';

function listed(id: string, { answers }: AnswerWork): ListedQuestion {
  const answer = answers.find(({ question }) => question.id === id);
  const { help, href } = nextAnswerTo({ id }, answer ?? null);
  return {
    id,
    title: questionById(id)!.title,
    standing: answer && standingOf(answer),
    open: answer && openHrefOf(answer) ? { help, href } : undefined,
  };
}

/** Once the chapters' questions need nothing, the help fades with each attempt. */
async function loadNext(userId: string, work: AnswerWork): Promise<{ readonly id: string; readonly help: Help }> {
  const next = nextAnswerOf(work);
  if (next) return { id: next.questionId, help: next.help };
  const results = await resultsByQuestion(userId);
  const id = nextQuestion(
    allQuestions().map((question) => question.id),
    results,
  );
  return { id, help: helpAfter(results[id]) };
}

function EmptyForm({ template }: { readonly template: AnswerTemplate }): ReactNode {
  const filling = fillingOf(template, {});
  const { built, form } = paragraphOf(template, filling, filling.asked[0]!.blank, false);
  return (
    <>
      <Sentence parts={built} show={(blank) => <FormText text={`[${shortNameOf(blank)}]`} isBoxed />} />
      <FormText text={form} isBoxed />
    </>
  );
}

export default async function PracticePage(): Promise<ReactNode> {
  // No user has the empty id, so a visitor has tried nothing.
  const userId = (await viewer())?.id ?? '';
  const now = Date.now();
  const work = await loadReadiness(userId, [], now, await learnerDay(now));
  const next = await loadNext(userId, work);
  const depth = await findDepth(userId);
  const ids = [next.id, ...questionGroups.flatMap((group) => group.ids)];
  function offered(help: Help): NextQuestion {
    const question = questionById(help === next.help ? next.id : nextQuestionWith(help, ids, work.answers))!;
    return { id: question.id, asks: question.asks, brief: templateOf(question, depth).brief };
  }
  const nextWith = { template: offered('template'), words: offered('words'), mock: offered('mock') };
  return (
    <article className="page page-wide">
      <RefreshOnBack renderedAt={now} />
      <QuestionChooser
        groups={questionGroups.map(({ title, ids }) => ({ title, questions: ids.map((id) => listed(id, work)) }))}
        needed={next.help}
        nextWith={nextWith}
        form={<EmptyForm template={templateOf(questionById(nextWith.template.id)!, depth)} />}
      />
    </article>
  );
}
