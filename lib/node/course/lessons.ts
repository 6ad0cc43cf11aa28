// Reads content/lessons/NNN-slug.mdx: the front matter, and from the text its cards, quizzes, claims, cites and demos.
// The number in the file name is the order, and the rest is the permanent slug. Its further questions are in
// content/quizzes/slug.mdx.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import type * as z from 'zod';
import { mainLessons } from '#content/path.ts';
import { playingSeconds } from '#content/playing-times.ts';
import { retiredPredictions } from '#content/retired-predictions.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import type { Card } from '#lib/cards/card.ts';
import { perObject } from '#lib/memo.ts';
import { perProcess } from '#lib/node/per-process.ts';
import { intro } from '#lib/plan/types.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { builtValue } from './mdx/built.ts';
import {
  attributes,
  elements,
  type Heading,
  headingsOf,
  lineOf,
  type MdxNode,
  parse,
  plainText,
  splitFrontMatter,
} from './mdx/mdx.ts';
import { type LessonPassage, passagesOf } from './mdx/minutes.ts';
import { type CoursePartId, partOf } from './parts.ts';
import {
  cardSchema,
  citeSchema,
  claimSchema,
  demoSchema,
  depthSchema,
  diagramSchema,
  type FrontMatter,
  figureSchema,
  frontMatterSchema,
  type LessonClaim,
  noAttributes,
  optionSchema,
  ordersSchema,
  quizCodeSchema,
  quizFault,
  quizSchema,
  sectionSchema,
  waySchema,
} from './schema.ts';

export type Lesson = FrontMatter & {
  readonly slug: string;
  readonly order: number;
  readonly part: CoursePartId;
  readonly body: string;
  /** The syntax tree of `body`. */
  readonly tree: MdxNode;
  readonly passages: readonly LessonPassage[];
  readonly cards: readonly Card[];
  /** The questions on its page. */
  readonly quizzes: readonly Quiz[];
  /** The questions that are not on its page. */
  readonly roundQuizzes: readonly Quiz[];
  readonly claims: readonly LessonClaim[];
  /** Source keys in the order in which the text first cites them. */
  readonly cites: readonly string[];
  readonly demos: readonly string[];
  readonly diagrams: readonly string[];
  /** Each use of a demo in the order of the text, with the heading above it. */
  readonly runs: readonly { readonly demo: string; readonly heading: string | null }[];
  /** The questions that are asked before a demo runs. */
  readonly predictions: readonly { readonly demo: string; readonly question: string }[];
  readonly headings: readonly Heading[];
};

const folder = path.join(process.cwd(), 'content', 'lessons');
const quizFolder = path.join(process.cwd(), 'content', 'quizzes');
const fileName = /^(\d{3})-([a-z0-9-]+)\.mdx$/;

/** The parsed value, or an error that says where and why the schema refuses it. */
export function parseOrThrow<S extends z.ZodType>(schema: S, value: unknown, where: string): z.output<S> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const reasons = result.error.issues.map((issue) => `${issue.path.join('.') || 'value'}: ${issue.message}`);
  throw new Error(`${where}: ${reasons.join('; ')}`);
}

type Where = (node: MdxNode) => string;

const whereIn =
  (name: string): Where =>
  (node) =>
    `${name}:${lineOf(node)} <${node.name}>`;

export function readQuiz(node: MdxNode, where: Where): Quiz {
  const head = parseOrThrow(quizSchema, attributes(node), where(node));
  const options = elements(node, 'Option').map((option) => {
    const { why, correct = false, value } = parseOrThrow(optionSchema, attributes(option), where(option));
    const text = plainText(option).trim();
    return { text, why, correct, ...(value === undefined ? {} : { value: Number(value) }) };
  });
  const blocks = (node.children ?? []).flatMap(({ type, lang, value }) =>
    type === 'code' ? { lang, text: value } : [],
  );
  const [code] = parseOrThrow(quizCodeSchema, blocks, where(node));
  const quiz: Quiz = { ...head, ...(code && { code }), options };
  const fault = quizFault(quiz);
  if (fault) throw new Error(`${where(node)}: ${fault}`);
  return quiz;
}

/** The questions in a file of the lesson that has these headings. */
function readQuizzes(name: string, tree: MdxNode, headings: readonly Heading[]): readonly Quiz[] {
  const where = whereIn(name);
  return elements(tree, 'Quiz').map((node) => {
    const quiz = readQuiz(node, where);
    const { section, card } = quiz;
    if (!section && !card) throw new Error(`${where(node)}: a question needs section="…"`);
    if (section && section !== intro && !headings.some(({ anchor }) => anchor === section))
      throw new Error(`${where(node)}: section: the lesson has no heading with the anchor "${section}"`);
    return quiz;
  });
}

/** The lesson with the questions of its file in content/quizzes. */
export function withRoundQuizzes(lesson: Lesson, text: string): Lesson {
  const name = `quizzes/${lesson.slug}.mdx`;
  return { ...lesson, roundQuizzes: namingFile(name, () => readQuizzes(name, parse(text), lesson.headings)) };
}

/** All written questions of a lesson. */
export const quizzesOf = ({ quizzes, roundQuizzes }: Lesson): readonly Quiz[] => [...quizzes, ...roundQuizzes];

/** The rules for a chapter's first try and its marks. */
function checkChapterElements(tree: MdxNode, where: Where): void {
  const fail = (node: MdxNode, fault: string): never => {
    throw new Error(`${where(node)}: ${fault}`);
  };
  for (const node of elements(tree, 'Try', 'LiveDemo', 'DemoLink')) {
    parseOrThrow(noAttributes, attributes(node), where(node));
    if (!tree.children?.includes(node)) fail(node, 'it stands at the top level, on a line of its own');
  }
  const blocks = tree.children ?? [];
  for (const node of elements(tree, 'Section')) {
    parseOrThrow(sectionSchema, attributes(node), where(node));
    if (blocks[blocks.indexOf(node) - 1]?.depth !== 2) fail(node, 'it stands directly under a ## heading');
  }
  const tries = elements(tree, 'Try');
  for (const node of tries) {
    const ways = node.children ?? [];
    if (ways.length < 2 || ways.some(({ name }) => name !== 'Way'))
      fail(node, 'it holds two or more <Way>, and nothing else');
  }
  for (const way of elements(tree, 'Way')) {
    parseOrThrow(waySchema, attributes(way), where(way));
    if (!tries.some(({ children }) => children?.includes(way))) fail(way, 'it stands directly in a <Try>');
    if (way.children?.length) fail(way, 'it holds nothing, since the live demo shows it');
  }
}

/** A fold's heading counts only for what is inside the fold. */
function anchorAbove(node: MdxNode, tree: MdxNode, headings: readonly Heading[]): string | null {
  const before = (tree.children ?? []).filter((block) => lineOf(block) <= lineOf(node));
  const block = before.at(-1);
  const inFold = block?.name === 'Depth' ? (block.children ?? []) : [];
  const heading = [...before, ...inFold].findLast(({ type }) => type === 'heading');
  return headings.find(({ line }) => heading && line === lineOf(heading))?.anchor ?? null;
}

const unique = (list: readonly string[]): string[] => [...new Set(list)];

/** Reads one lesson from its file name and text. Throws with file and line when the text breaks a rule. */
export function readLesson(name: string, text: string): Lesson {
  return namingFile(name, () => read(name, text));
}

/** Starts the message of any error with the file's name. */
export function namingFile<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    // The parsers of MDX and YAML know the line but not the file.
    const { message, line } = error as { message: string; line?: number };
    if (message.startsWith(name)) throw error;
    throw new Error(`${name}${line === undefined ? '' : `:${line}`}: ${message}`, { cause: error });
  }
}

function read(name: string, text: string): Lesson {
  const parts = fileName.exec(name);
  if (!parts) throw new Error(`${name}: a lesson's file is called NNN-slug.mdx`);
  const [, order, slug] = parts as unknown as [string, string, string];
  const { data, body } = splitFrontMatter(text);
  const front = parseOrThrow(frontMatterSchema, data, `${name}, front matter`);
  const tree = parse(body);
  const where = whereIn(name);
  const headings = headingsOf(tree);
  const under = (node: MdxNode) => anchorAbove(node, tree, headings);
  const cards = elements(tree, 'Card').map((node) => ({
    ...parseOrThrow(cardSchema, attributes(node), where(node)),
    lesson: slug,
    heading: under(node),
  }));
  const every = <S extends z.ZodType>(element: string, schema: S) =>
    elements(tree, element).map((node) => parseOrThrow(schema, attributes(node), where(node)));
  const demos = every('Demo', demoSchema);
  every('Depth', depthSchema);
  every('Orders', ordersSchema);
  every('Figure', figureSchema);
  checkChapterElements(tree, where);
  return {
    ...front,
    slug,
    order: Number(order),
    part: partOf(Number(order)),
    body,
    tree,
    passages: passagesOf(tree, {
      top: [front.title, front.question].join(' '),
      demoSeconds: playingSeconds[slug],
      asksEarlier: mainLessons.indexOf(slug) > 0,
    }),
    cards,
    quizzes: readQuizzes(name, tree, headings),
    roundQuizzes: [],
    claims: every('Claim', claimSchema),
    cites: unique(every('Cite', citeSchema).map((cite) => cite.of)),
    demos: unique(demos.map((demo) => demo.id)),
    runs: elements(tree, 'Demo').map((node, at) => ({ demo: demos[at]!.id, heading: under(node) })),
    diagrams: every('Diagram', diagramSchema).map(({ id }) => id),
    predictions: demos.flatMap(({ id, predict }) => (predict === undefined ? [] : [{ demo: id, question: predict }])),
    headings,
  };
}

const filesIn = (from: string): readonly string[] =>
  (existsSync(from) ? readdirSync(from) : [])
    .filter((name) => name.endsWith('.mdx'))
    .sort()
    .map((name) => path.join(from, name));

function readFolders(): readonly Lesson[] {
  const lessons = filesIn(folder).map((file) => readLesson(path.basename(file), readFileSync(file, 'utf8')));
  for (const file of filesIn(quizFolder)) {
    const at = lessons.findIndex(({ slug }) => slug === path.basename(file, '.mdx'));
    if (at < 0) throw new Error(`quizzes/${path.basename(file)}: no lesson has this slug`);
    lessons[at] = withRoundQuizzes(lessons[at]!, readFileSync(file, 'utf8'));
  }
  return lessons;
}

type Kept = { lessons?: { readonly stamp: string; readonly all: readonly Lesson[] } };

// The build loads this module several times: for its pages and for its routes. Reading takes a second, so they share
// the result. In development each reads the files itself, so that changes to this code take effect at once.
const kept: Kept = process.env.NODE_ENV === 'production' ? perProcess<Kept>('course', () => ({})) : {};

/**
 * All lessons in order. In development read again when a file has changed, so that an author sees an edit on reload.
 */
export function allLessons(): readonly Lesson[] {
  if (kept.lessons && process.env.NODE_ENV !== 'development') return kept.lessons.all;
  const built = builtValue<readonly Lesson[]>('lessons', 'lessons');
  if (built) return built;
  const stamp = [folder, quizFolder]
    .flatMap(filesIn)
    .map((file) => `${file} ${statSync(file).mtimeMs}`)
    .join();
  if (kept.lessons?.stamp !== stamp) kept.lessons = { stamp, all: readFolders() };
  return kept.lessons.all;
}

/** Computed once for each reading of the lessons. */
export function perCourse<T>(compute: () => T): () => T {
  const valueFor = perObject(compute);
  return () => valueFor(allLessons());
}

/** The lesson that asks this question before this demo. For a retired question, the demo's own lesson. */
export function lessonAsking(demo: string, question: string): Lesson | undefined {
  const asking = allLessons().find(({ predictions }) =>
    predictions.some((one) => one.demo === demo && one.question === question),
  );
  const scenario = scenarioById(demo);
  return (
    asking ?? (scenario && retiredPredictions[demo]?.includes(question) ? lessonBySlug(scenario.lesson) : undefined)
  );
}

export function lessonBySlug(slug: string): Lesson | undefined {
  return allLessons().find((lesson) => lesson.slug === slug);
}

/** The passage that has this heading. */
export function passageOf({ headings, passages }: Lesson, anchor: string): LessonPassage | undefined {
  const at = headings.findIndex((heading) => heading.anchor === anchor);
  const section = headings.slice(0, at + 1).findLast(({ depth }) => depth === 2);
  const named = (name: string | undefined) => passages.find((passage) => passage.anchor === name);
  return named(anchor) ?? named(section?.anchor);
}

export const lessonTitles = (): Readonly<Record<string, string>> =>
  Object.fromEntries(allLessons().map(({ slug, title }) => [slug, title]));
