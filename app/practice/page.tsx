// The learner's next question, the puzzles, and every question with its state.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { HelpLinks, helpHref } from '#components/practice/help-links.tsx';
import { type ListedQuestion, QuestionList } from '#components/practice/question-list.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { LinkRow, ListHead } from '#components/ui/list/rows.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { Actions, MainLink } from '#components/ui/screen.tsx';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { resultsByQuestion } from '#lib/node/server/practice/attempts.ts';
import { loadReadiness } from '#lib/node/server/progress/readiness.ts';
import { loadAnswers } from '#lib/node/server/progress/spoken.ts';
import { readScores } from '#lib/node/server/request/reads.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { mockMinutes } from '#lib/plan/dates.ts';
import { nextAnswerOf } from '#lib/plan/progress/next-steps.ts';
import { type Help, helpAfter, nextQuestion } from '#lib/practice/help.ts';
import { isScored } from '#lib/practice/verdict/score.ts';

export const metadata: Metadata = {
  title: 'Practice',
  description: 'Answer interview questions about distributed locks with a template, in your own words or in a mock.',
};

const starts: Readonly<Record<Help, string>> = {
  template: 'Start with the template',
  words: 'Answer in your own words',
  mock: 'Start the mock',
};

/** For a learner who has read and tried nothing. Its answer is the classic template, with fencing tokens. */
const openingQuestion = 'which-lock';

const anyMock = '/practice/mock';

const others = [
  ['/practice/puzzles', 'Puzzles', 'Break it, fix it, find the bug'],
  [anyMock, 'Mock on any question', `${mockMinutes} minutes`],
] as const;

async function listQuestions(userId: string | undefined): Promise<readonly ListedQuestion[]> {
  const scores = userId ? await readScores(userId) : [];
  const day = await learnerDay(Date.now());
  const answers = userId ? await loadAnswers(userId, await findDepth(userId), day) : [];
  return allQuestions().map(({ id, title, asks }) => {
    const last = scores.findLast(({ questionId }) => questionId === id);
    const openHref =
      last?.isSpoken && !isScored(last) ? `/practice/${last.isMock ? 'mock' : id}/${last.id}` : undefined;
    return { id, title, asks, state: answers.find(({ question }) => question.id === id)?.state, openHref };
  });
}

type Offer = { readonly id: string; readonly help: Help; readonly start: string; readonly action: string };

/** What home offers comes first. Without that, the help fades with each attempt. */
async function loadOffer(userId: string | undefined): Promise<Offer> {
  const now = Date.now();
  const work = userId ? await loadReadiness(userId, [], now, await learnerDay(now)) : null;
  const step = work && nextAnswerOf(work);
  if (work && step) {
    const { questionId: id, href: start } = step;
    const help = start.startsWith(anyMock) ? 'mock' : start === helpHref(id, 'template') ? 'template' : 'words';
    return { id, help, start, action: work.answers.some(({ unfinished }) => unfinished) ? step.action : starts[help] };
  }
  const results = userId ? await resultsByQuestion(userId) : {};
  const ids = allQuestions().map(({ id }) => id);
  const hasRead = work?.rows.some(({ reading }) => reading !== 'unread');
  const id = hasRead || Object.keys(results).length > 0 ? nextQuestion(ids, results) : openingQuestion;
  const help = helpAfter(results[id]);
  // A mock on the question that was just answered would hide nothing.
  return { id, help, start: help === 'mock' ? anyMock : helpHref(id, help), action: starts[help] };
}

export default async function PracticePage(): Promise<ReactNode> {
  const who = await viewer();
  const [questions, { id, help, start, action }] = await Promise.all([listQuestions(who?.id), loadOffer(who?.id)]);
  const next = questionById(id)!;
  const isMock = help === 'mock';
  return (
    <article className="page page-wide grid items-start gap-x-16 gap-y-8 lg:grid-cols-[23rem_1fr]">
      <EnterClicksMainButton />
      <div className="lg:sticky lg:top-8">
        <PageHeader title="Practice" />
        <section aria-labelledby="next" className="-mt-3">
          <h2 id="next" className="text-sm text-muted">
            Your next question
          </h2>
          <p className="mt-1 mb-4 font-serif text-2xl/tight font-[580] text-balance">
            {isMock ? 'A mock interview' : next.asks}
          </p>
          {isMock ? (
            <p className="text-muted">You get a vague prompt. Ask for the facts, then give your design.</p>
          ) : (
            <HelpLinks questionId={next.id} current={help} isExplained />
          )}
          <Actions>
            <MainLink href={start}>
              <span className="text-center leading-tight">
                {action}{' '}
                <span className="block text-xs font-normal sm:hidden">
                  {isMock ? `${mockMinutes} minutes` : next.title}
                </span>
              </span>
            </MainLink>
          </Actions>
        </section>
        <div className="mt-6 border-t border-line">
          {others
            .filter(([href]) => href !== start)
            .map(([href, name, note]) => (
              <LinkRow key={href} href={href} note={note}>
                {name}
              </LinkRow>
            ))}
        </div>
      </div>
      <section aria-labelledby="all">
        <ListHead id="all">All {questions.length} questions</ListHead>
        <QuestionList questions={questions} />
      </section>
    </article>
  );
}
