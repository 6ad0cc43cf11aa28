// One question with a field for the answer. The page's data has neither the rubric nor the model answer.

import { randomUUID } from 'node:crypto';
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { FormText } from '#components/practice/form-text.tsx';
import { HelpLinks } from '#components/practice/help-links.tsx';
import { AttemptList } from '#components/practice/interview/attempt-list.tsx';
import { FirstAnswer } from '#components/practice/interview/first-answer.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Heading } from '#components/ui/screen.tsx';
import { answerStarters } from '#content/cheat-sheet.ts';
import { chapters } from '#content/path.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findOpenAnswer } from '#lib/node/server/plan/evenings.ts';
import { latestAnswerHrefOf } from '#lib/node/server/practice/open-attempt.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { isUnfinished, listAttempts } from '#lib/node/store/attempts.ts';
import { conversationOf } from '#lib/practice/interview/stored-format.ts';
import { formerNames } from '#lib/practice/template/address.ts';
import type { Query } from '#lib/query.ts';
import { postAnswer, saveAnswer } from '../interview-actions.ts';
import { addressOf, listedAttempts } from './interview-props.ts';
import { TemplatePage } from './template-form.tsx';

type Props = {
  params: Promise<{ id: string }>;
  searchParams: Promise<Query>;
};

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const question = questionById((await params).id);
  return question ? { title: question.title, description: question.prompt } : {};
}

function Starters(): ReactNode {
  return (
    <ol
      aria-label="Sentence starters"
      className="mt-2 max-w-[46rem] space-y-1 border-l-2 border-accent pl-4 font-serif text-[1.0625rem]"
    >
      {answerStarters.map((sentence) => (
        <li key={sentence}>
          <FormText text={sentence} />
        </li>
      ))}
    </ol>
  );
}

export default async function QuestionPage({ params, searchParams }: Props) {
  const question = questionById((await params).id);
  if (!question) notFound();
  const query = await searchParams;
  if (formerNames.some((name) => query[name])) return <TemplatePage question={question} query={query} />;
  const { id, asks, prompt, points } = question;
  const who = await viewer();
  const attempts = who ? await listAttempts(who.id, id) : [];
  const unfinished =
    query.again === undefined && attempts.slice(0, 1).find((one) => isUnfinished(one) && !conversationOf(one)?.mock);
  const day = await learnerDay(Date.now());
  const isTonight = who !== null && (await findOpenAnswer(who.id, id, day)) !== undefined;
  // Tonight's step leads to this page, also when the learner left in the middle of the interview.
  if (isTonight && unfinished && unfinished.at.getTime() >= day.start) redirect(addressOf(unfinished));
  // The starters say that no lock is needed, which suits only the first chapter. A question that returns gets no help.
  const hasStarters = id === chapters[0]?.question && !attempts.some(({ isSpoken }) => isSpoken);
  return (
    <article className="page">
      <p className="text-sm/4 text-muted max-sm:-mt-3 mb-0.5 sm:mb-2">
        Answer in your own words. Follow-ups come next.
      </p>
      <Heading isLong>{asks}</Heading>
      <p className="mt-2 font-serif text-base/[1.35] text-muted sm:mt-3 sm:text-[1.1875rem]/normal">
        {prompt.replace(asks, '')}
      </p>
      <FirstAnswer
        id={randomUUID()}
        questionId={id}
        latestHref={latestAnswerHrefOf(attempts)}
        save={saveAnswer}
        post={postAnswer}
      />
      {isTonight && hasStarters && <Starters />}
      {!isTonight && unfinished && (
        <Anchor
          href={addressOf(unfinished)}
          className="inline-block py-3 text-sm font-medium underline underline-offset-4"
        >
          Continue your last attempt
        </Anchor>
      )}
      {!isTonight && (
        <div className="mt-4">
          <HelpLinks questionId={id} current="words" />
        </div>
      )}
      {who && !isTonight && attempts.length > 0 && (
        <section aria-labelledby="attempts" className="mt-8">
          <h2 id="attempts" className="mb-2 text-[0.9375rem] font-[600]">
            Your attempts
          </h2>
          <AttemptList attempts={await listedAttempts(who.id, attempts)} points={points.length} />
        </section>
      )}
    </article>
  );
}
