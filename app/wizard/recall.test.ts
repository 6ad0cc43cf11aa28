// Every end of the wizard can be said from memory. The test renders the page of each, and the screens that follow.
import { AppRouterContext } from 'next/dist/shared/lib/app-router-context.shared-runtime.js';
import { createElement, type ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { RecallScreens } from '#components/wizard/recall-screens.tsx';
import { ends } from '#content/wizard/ends.fixture.ts';
import { wizard } from '#content/wizard.ts';
import { draftFields } from '#lib/sync/draft-schema.ts';
import { choicesOn, unlisted } from '#lib/wizard/given.ts';
import { pageOf } from '#lib/wizard/page.ts';
import { type Recall, recallOf } from '#lib/wizard/recall.ts';
import type { Answers } from '#lib/wizard/tree.ts';
import WizardPage from './page.tsx';

/** The answers that leave this path by “None of these”, at each of its questions. */
function exitsOf(answers: Answers): Answers[] {
  const given = Object.entries(answers);
  return given.map(([id], at) => ({ ...Object.fromEntries(given.slice(0, at)), [id]: unlisted }));
}

const advised = ends().map(({ answers }) => answers);
const withoutAdvice = new Map(advised.flatMap(exitsOf).map((answers) => [JSON.stringify(answers), answers]));
const all = [...advised, ...withoutAdvice.values()].map((answers) => {
  const page = pageOf(wizard, { answers, ask: null, notices: [] });
  if (page.kind === 'question') throw new Error(`${JSON.stringify(answers)} is no end`);
  return { answers, page, recall: recallOf(wizard, page) };
});

const wordsOf = (text: string): string => (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).join(' ');

function wordsIn(element: ReactElement): string {
  const markup = renderToStaticMarkup(createElement(AppRouterContext, { value: {} }, element));
  return wordsOf(markup.replace(/<[^>]*>|&[#\w]+;/g, ' '));
}

const screenOf = (recall: Recall, said: string | null): string =>
  wordsIn(createElement(RecallScreens, { recall, said, onSaid() {}, onAgain() {}, onBack() {} }));

/** Every five words in a row. A cue may share fewer with the sentence, which names the case too. */
function phrasesOf(sentence: string): string[] {
  const words = wordsOf(sentence).split(' ');
  return words.slice(4).map((_, at) => words.slice(at, at + 5).join(' '));
}

describe('every end of the wizard', { tags: 'slow' }, () => {
  it('shows its words and the button that hides them, and keeps its link to a practice question', async () => {
    for (const { answers, page, recall } of all) {
      const words = wordsIn(await WizardPage({ searchParams: Promise.resolve(answers) }));
      for (const text of [...recall.sentences, 'Say it from memory'])
        expect(words, recall.draftName).toContain(wordsOf(text));
      if (page.kind === 'outcome' && page.practice)
        expect(words).toMatch(/build the full answer|practise a similar case/);
    }
  });

  it('shows no part of its words while the learner recalls them', () => {
    for (const { recall } of all) {
      const screen = screenOf(recall, null);
      expect(screen).toContain('your words');
      expect(recall.sentences.flatMap(phrasesOf).filter((phrase) => screen.includes(` ${phrase} `))).toEqual([]);
    }
  });

  it('then shows its words and the learner’s, and says that they are not judged', () => {
    for (const { recall } of all) {
      const screen = screenOf(recall, 'My own try');
      expect(recall.sentences).not.toEqual([]);
      for (const text of [...recall.sentences, 'My own try', 'not judged', 'Say it again'])
        expect(screen, recall.draftName).toContain(wordsOf(text));
    }
  });
});

it('each case has drafts of its own, with a name that the server accepts', () => {
  const cases = new Set(all.map(({ page }) => JSON.stringify([page.kind, choicesOn(page.path)])));
  const names = new Set(all.map(({ recall }) => recall.draftName));
  expect(names.size).toBe(cases.size);
  expect([...names].filter((name) => !draftFields.name.safeParse(`${name}.progress`).success)).toEqual([]);
});
