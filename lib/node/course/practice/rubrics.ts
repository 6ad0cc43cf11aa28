// Reads content/rubrics/*.yaml: the points and mistakes of each practice question.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { perProcess } from '#lib/node/per-process.ts';
import { checks, locks } from '#lib/practice/attack/design.ts';
import type { Idea } from '#lib/practice/claim.ts';
import { levels, type Rubric } from '#lib/practice/rubric.ts';
import { offeredWays } from '#lib/practice/template/options.ts';
import { builtValue } from '../mdx/built.ts';
import { parseYamlOnce } from '../mdx/parse-once.ts';
import { slug } from '../mdx/slug.ts';
import { allIdeas, sectionAddress } from './ideas.ts';

const text = z.string().trim().min(1);
const words = (max: number) => text.refine((given) => given.split(/\s+/).length <= max, `at most ${max} words`);
const entry = {
  id: slug,
  idea: slug,
  ask: words(22).endsWith('?'),
  reply: words(50),
  onlyWith: z.literal('lock').optional(),
};
const isDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length;

const patterns = z.array(text).default([]);
const values = z.record(z.string(), z.union([z.number(), z.boolean(), z.null()]));

const way = z.strictObject({
  id: slug,
  says: words(20).endsWith('.'),
  isUnlisted: z.boolean().optional(),
  advice: words(22).optional(),
  flaw: words(28).optional(),
  condition: text.optional(),
  design: z.strictObject({ lock: z.enum(locks).optional(), check: z.enum(checks).optional() }).optional(),
  words: patterns,
  also: patterns,
  unless: patterns,
  when: text.optional(),
  typed: text.optional(),
});

const rowTest = z.strictObject({
  names: z.record(z.string(), text),
  constants: values.default({}),
  near: text.optional(),
  rows: z.array(z.strictObject({ case: words(14), values, passes: z.boolean() })).min(2),
});

/** A longer list is hard to compare, and needs groups. A group may have one more, to keep a flaw by its look-alike. */
const maxOptions = 5;

const point = z.strictObject({
  ...entry,
  /** Where this question's use of the idea is taught, if that is not the idea's own section. */
  section: sectionAddress.optional(),
  needs: patterns,
  topic: words(10).startsWith('how '),
  setsLease: z.boolean().optional(),
  ways: z.array(way).min(3).max(12),
  groups: z
    .record(
      words(10),
      z
        .array(slug)
        .min(2)
        .max(maxOptions + 1),
    )
    .optional(),
  condition: rowTest.optional(),
  detail: words(20),
  case: words(26),
  label: text.max(40),
  text: text.max(160),
  advice: words(22),
  level: z.enum(levels),
  weight: z.int().min(1).max(3),
  card: z.strictObject({ q: text.max(160), a: words(20), remember: text }),
});

function showsEveryWay({ ways, groups }: z.infer<typeof point>): boolean {
  const offered = offeredWays({ ways }).map(({ id }) => id);
  if (!groups) return offered.length <= maxOptions;
  const grouped = new Set(Object.values(groups).flat());
  return grouped.size === offered.length && offered.every((id) => grouped.has(id));
}

const mistake = z.strictObject({
  ...entry,
  label: text.max(70),
  correction: words(28),
  central: z.boolean(),
  fixedBy: z.array(slug).min(1),
});

const rubricSchema = z
  .strictObject({
    trap: z.strictObject({ point: slug, ask: words(24).endsWith('?'), reply: words(40) }),
    whyNot: z.strictObject({ ask: words(14).startsWith('Why not ').endsWith('?'), reply: words(40) }),
    deciding: z.array(slug).min(1),
    points: z
      .array(point.refine(showsEveryWay, `over ${maxOptions} listed ways need groups, which name exactly those ways`))
      .min(4)
      .max(8),
    mistakes: z.array(mistake).min(1),
  })
  .refine(({ points, mistakes }) => isDistinct([...points, ...mistakes].map(({ id }) => id)), 'an id is used twice')
  .refine(
    ({ points, mistakes }) => isDistinct([...points, ...mistakes].map(({ idea }) => idea)),
    'an idea is used twice',
  )
  .refine(
    ({ points, mistakes }) =>
      mistakes.flatMap(({ fixedBy }) => fixedBy).every((id) => points.some((one) => one.id === id)),
    'fixedBy names an unknown point',
  )
  .refine(({ points, trap }) => points.some(({ id }) => id === trap.point), 'the trap names an unknown point')
  .refine(
    ({ points, deciding }) => deciding.every((id) => points.some((one) => one.id === id && !one.onlyWith)),
    'a deciding point is unknown, or applies only with a lock',
  )
  .refine(
    ({ points, deciding }) => points.every(({ id, weight }) => weight < 3 || deciding.includes(id)),
    'a point of weight 3 is not listed as deciding',
  );

export function readRubric(name: string, file: string): Rubric {
  const parsed = rubricSchema.safeParse(parseYamlOnce(file));
  if (!parsed.success) throw new Error(`${name}: ${z.prettifyError(parsed.error)}`);
  const ideas = allIdeas();
  const ideaOf = (wanted: string, kind: Idea['kind']): Idea => {
    const found = ideas.find((one) => one.id === wanted && one.kind === kind);
    if (!found) throw new Error(`${name}: content/ideas.yaml has no “${wanted}” under ${kind}`);
    return found;
  };
  return {
    ...parsed.data,
    points: parsed.data.points.map((one) => {
      const { section } = ideaOf(one.idea, 'sound');
      return { ...one, section: one.section ?? section };
    }),
    mistakes: parsed.data.mistakes.map((one) => {
      const { section, undoes } = ideaOf(one.idea, 'mistake');
      return { ...one, section, undoes };
    }),
  };
}

const kept = perProcess('rubrics', () => new Map<string, { readonly file: string; readonly rubric: Rubric }>());

/** Read once; in development, parsed again when the file changes. */
export function rubricOf(questionId: string): Rubric {
  const built = builtValue<ReadonlyMap<string, Rubric>>('practice', 'rubrics')?.get(questionId);
  if (built) return built;
  const name = `${questionId}.yaml`;
  const before = kept.get(name);
  if (before && process.env.NODE_ENV !== 'development') return before.rubric;
  const file = readFileSync(path.join(process.cwd(), 'content', 'rubrics', name), 'utf8');
  if (before?.file === file) return before.rubric;
  const rubric = readRubric(name, file);
  kept.set(name, { file, rubric });
  return rubric;
}
