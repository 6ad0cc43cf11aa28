// The wizard: reads the answers from the address and shows the next question or the ending.
import type { Metadata } from 'next';
import { cache } from 'react';
import { WizardFocus } from '#components/wizard/focus.tsx';
import { NoAdvice, noAdviceTitle } from '#components/wizard/no-advice.tsx';
import { Notices } from '#components/wizard/notices.tsx';
import { WizardOutcome } from '#components/wizard/outcome.tsx';
import { WizardQuestion, wizardTitle } from '#components/wizard/question.tsx';
import { Recallable } from '#components/wizard/recallable.tsx';
import { wizard } from '#content/wizard.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import type { Query } from '#lib/query.ts';
import { parseAddress, type WizardAddress, wizardHref } from '#lib/wizard/address.ts';
import { type WizardPage as Page, pageOf } from '#lib/wizard/page.ts';
import { recallOf } from '#lib/wizard/recall.ts';

type Props = { searchParams: Promise<Query> };

type Shown = { readonly address: WizardAddress; readonly page: Page };

/** The title and the page share it. */
const shownAt = cache((query: string): Shown => {
  const address = parseAddress(wizard, new URLSearchParams(query));
  return { address, page: pageOf(wizard, address) };
});

async function readAddress({ searchParams }: Props): Promise<Shown> {
  const params = new URLSearchParams();
  for (const [key, given] of Object.entries(await searchParams)) {
    for (const value of [given ?? []].flat()) params.append(key, value);
  }
  return shownAt(params.toString());
}

function titleOf(page: Page): string {
  if (page.kind === 'outcome') return `Recommended: ${page.candidate.name}`;
  if (page.kind === 'no-advice') return noAdviceTitle;
  return page.question.id === wizard.opening?.question ? wizardTitle : (page.pending?.simpler ?? page.question).text;
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  const { page } = await readAddress(props);
  return {
    title: titleOf(page).replaceAll('`', ''),
    description:
      'Do you need a lock, and which one? Answer a few questions to see the reasons for and against every option.',
  };
}

export default async function WizardPage(props: Props) {
  const { address, page } = await readAddress(props);
  const { answers } = address;
  const content = (
    <>
      <Notices notices={address.notices} />
      {page.kind === 'question' && <WizardQuestion tree={wizard} answers={answers} page={page} />}
      {page.kind === 'no-advice' && <NoAdvice tree={wizard} answers={answers} page={page} />}
      {page.kind === 'outcome' && (
        <WizardOutcome
          tree={wizard}
          answers={answers}
          outcome={page}
          lessonTitle={lessonBySlug(page.candidate.lesson)?.title ?? 'read on'}
        />
      )}
    </>
  );
  const recall = page.kind === 'question' ? null : recallOf(wizard, page);
  return (
    <>
      {recall ? (
        <Recallable key={recall.draftName} recall={recall}>
          {content}
        </Recallable>
      ) : (
        content
      )}
      <WizardFocus address={wizardHref(wizard, answers, address.ask ?? undefined)} />
    </>
  );
}
