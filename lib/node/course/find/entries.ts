// Everything that the palette can find. A paragraph is reduced to the set of its words, a third of its size.

import { drills } from '#content/drills.ts';
import { histories } from '#content/histories.ts';
import { livePages } from '#content/live/pages.ts';
import { chapters, standaloneChapters } from '#content/path.ts';
import { allPuzzles } from '#content/puzzles/list.ts';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { sources } from '#content/sources.ts';
import { livePathOf } from '#lib/demo/live/address.ts';
import type { FindEntry } from '#lib/find/entry.ts';
import { indexedWordsOf } from '#lib/find/words.ts';
import { puzzleKindNames } from '#lib/puzzles/listed.ts';
import { drillAddress, historyAddress } from '#lib/quiz/address.ts';
import { traceAsks } from '#lib/quiz/trace-question.ts';
import { allLessons, type Lesson } from '../lessons.ts';
import type { MdxNode } from '../mdx/mdx.ts';
import { formerSlugs, placeNow } from '../moved.ts';
import { allIdeas } from '../practice/ideas.ts';
import { questionById } from '../practice/questions.ts';
import { pageEntries } from './pages.ts';

/** Cards and questions are entries of their own. */
const ownEntries = new Set(['Card', 'Quiz']);
const joinedWithoutSpace = new Set(['paragraph', 'heading', 'tableCell']);

function textOf({ name, value, type, children = [] }: MdxNode): string {
  if (name && ownEntries.has(name)) return '';
  if (type === 'text' || type === 'inlineCode' || type === 'code') return value ?? '';
  // Within a line, part of a word may be bold. The items of a list or the cells of a table are separate words.
  return children.map(textOf).join(joinedWithoutSpace.has(type) ? '' : ' ');
}

/** Each word once. Sorted words compress best. */
const distinctWords = (text: string): string => [...new Set(indexedWordsOf(text))].sort().join(' ');

/** The words before the first heading, then those under each. Text after a fold belongs to the section around it. */
function sectionsOf({ tree }: Lesson): readonly string[] {
  const sections = [''];
  let current = 0;
  for (const node of tree.children ?? []) {
    if (node.type === 'heading') current = sections.push('') - 1;
    else if (node.name === 'Depth') sections.push(textOf(node));
    else sections[current] += ` ${textOf(node)}`;
  }
  return sections.map(distinctWords);
}

function lessonEntries(lesson: Lesson): readonly FindEntry[] {
  const { slug, title, question, promise, headings, cards, quizzes } = lesson;
  const href = `/lessons/${slug}`;
  const [opening = '', ...sections] = sectionsOf(lesson);
  const chapter = chapters.find((one) => one.lesson === slug);
  const tier = standaloneChapters.includes(slug) ? 'standalone' : 'chapter';
  const rank: Pick<FindEntry, 'tier'> = chapter ? { tier } : {};
  // The practice question says the chapter's case in an interviewer's words.
  const practice = chapter?.question && questionById(chapter.question);
  const words = practice ? distinctWords(`${opening} ${practice.title} ${practice.prompt}`) : opening;
  const ideasOf = (anchor: string): Pick<FindEntry, 'ideas'> => {
    const taught = allIdeas().flatMap(({ section, name }) => (section === `${slug}#${anchor}` ? name : []));
    // A section that once was a lesson is still found by that lesson's name.
    const former = formerSlugs(slug).filter((one) => placeNow(one).anchor === anchor);
    const names = [...taught, ...former.map((one) => one.replaceAll('-', ' '))];
    return names.length > 0 ? { ideas: names.join('. ') } : {};
  };
  return [
    { id: `lesson ${slug}`, kind: 'lesson', title, text: `${question} ${promise}`, words, href, ...rank },
    ...headings.flatMap(({ text, anchor }, at): readonly FindEntry[] =>
      ['Check yourself', 'One fact changes', 'Going deeper'].includes(text)
        ? []
        : [
            {
              id: `heading ${slug} ${anchor}`,
              kind: 'heading',
              title: text.replaceAll('`', ''),
              text: title,
              words: sections[at] ?? '',
              href: `${href}#${anchor}`,
              ...ideasOf(anchor),
              ...rank,
            },
          ],
    ),
    ...cards.map(
      ({ id, question, answer, tags }): FindEntry => ({
        id: `card ${id}`,
        kind: 'card',
        title: question.replaceAll('`', ''),
        text: [answer, ...tags].join(' ').replaceAll('`', ''),
        href: `${href}#${id}`,
      }),
    ),
    ...quizzes.map(
      ({ id, question }): FindEntry => ({
        id: `question ${id}`,
        kind: 'question',
        title: question.replaceAll('`', ''),
        text: '',
        href: `${href}#${id}`,
      }),
    ),
  ];
}

export function allEntries(): readonly FindEntry[] {
  return [
    ...allLessons().flatMap(lessonEntries),
    ...livePages.map(
      ({ id, title, story }): FindEntry => ({
        id: `live demo ${id}`,
        kind: 'demo',
        title,
        text: story,
        href: livePathOf(id),
      }),
    ),
    ...scenarios.map(
      ({ id, title, point }): FindEntry => ({
        id: `demo ${id}`,
        kind: 'demo',
        title,
        text: point,
        href: `/demos/${id}`,
      }),
    ),
    ...allPuzzles.map(
      ({ id, kind, title, href }): FindEntry => ({
        id: `puzzle ${id}`,
        kind: 'puzzle',
        title,
        text: puzzleKindNames[kind],
        href,
      }),
    ),
    ...histories.map(
      ({ id, demo, ask }): FindEntry => ({
        id: `history ${id}`,
        kind: 'history',
        title: `${scenarioById(demo)?.title ?? demo}: ${traceAsks[ask]}`,
        text: 'check a run, judge a history',
        href: historyAddress(id),
      }),
    ),
    ...drills.map(
      ({ id, title }): FindEntry => ({
        id: `drill ${id}`,
        kind: 'drill',
        title,
        text: 'calculate, numeric drill',
        href: drillAddress(id),
      }),
    ),
    ...sources.map(
      ({ key, title, author, goodFor }): FindEntry => ({
        id: `source ${key}`,
        kind: 'source',
        title,
        text: `${author ?? ''} ${goodFor}`.trim(),
        href: `/sources#source-${key}`,
      }),
    ),
    ...pageEntries,
  ];
}
