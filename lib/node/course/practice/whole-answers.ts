// Reads the whole answers in a question's front matter. Each line of a text is a sentence, and `[words](name=id)` cuts
// a blank out of it. Further pairs in the brackets name other points that these words meet, each with its way.
import * as z from 'zod';
import { checks, type Design, emptyDesign, locks } from '#lib/practice/attack/design.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import {
  type Blank,
  type BlankOption,
  blanksIn,
  type Cue,
  type WholeAnswer,
} from '#lib/practice/template/whole-answer.ts';
import { slug } from '../mdx/slug.ts';

const text = z.string().trim().min(1);
const seconds = z.number().positive();

const designParts = z
  .strictObject({ lock: z.enum(locks), check: z.enum(checks), leaseSeconds: seconds, renewSeconds: seconds })
  .partial()
  .transform((parts) => ({ ...parts, ...(parts.renewSeconds && { renews: true }) }) as Partial<Design>);

/** By id. An option with the id of a flawed way takes its point and its case from the rubric. */
const wrongOptions = z.record(
  text,
  z.union([
    text,
    z.strictObject({ says: text, flaw: text.optional(), point: slug.optional(), design: designParts.optional() }),
  ]),
);

const wrongByBlank = z.record(slug, wrongOptions).default({});

const cue = z.strictObject({
  asks: text.max(45).endsWith('?'),
  form: text.regex(/^[^[\]]+\[[^[\]]{1,20}\]\.$/, 'a form ends with its [short name] and a full stop').optional(),
});

const cueByBlank = z.record(slug, cue).default({});

const whyByBlank = z.record(slug, text.max(110)).default({});

/** The question's own `cues`, `why` and `wrong` serve each answer that has none for a blank. */
export const wholeAnswersSchema = z.strictObject({
  cues: cueByBlank,
  why: whyByBlank,
  wrong: wrongByBlank,
  answers: z
    .array(z.strictObject({ design: designParts, text, cues: cueByBlank, why: whyByBlank, wrong: wrongByBlank }))
    .max(3)
    .min(1),
});

type Written = z.output<typeof wholeAnswersSchema>;

/** The blanks that are no point of a rubric. */
const usualCues: Readonly<Record<string, Cue>> = {
  lock: { asks: 'What would you use?', form: 'I’d use [which tool].' },
  because: { asks: 'Why does that fit?', form: 'because [why].' },
  ttl: { asks: 'How long does the lock last?', form: 'The lock lasts [how long].' },
  heartbeat: { asks: 'How often do you renew it?', form: 'with a heartbeat [how often].' },
};
const cut = /(\[[^[\]]+\]\([^()]+\))/;

function wrongOptionsOf(rubric: Rubric, met: readonly string[], written: Written['wrong'][string]): BlankOption[] {
  return Object.entries(written).map(([id, given]) => {
    const option: Omit<BlankOption, 'id'> = typeof given === 'string' ? { says: given } : given;
    const points = rubric.points.filter((point) => (option.point ? point.id === option.point : met.includes(point.id)));
    const point = points.find(({ ways }) => ways.some((way) => way.id === id)) ?? points[0];
    const way = point?.ways.find((one) => one.id === id);
    const flaw = option.flaw ?? way?.flaw;
    if (way && !way.flaw) throw new Error(`the wrong option “${id}” is a right way in the rubric`);
    if (!point || !flaw) throw new Error(`the wrong option “${id}” needs a known point and a flaw`);
    return { ...option, id, point: point.id, flaw };
  });
}

function readAnswer(rubric: Rubric, written: Written['answers'][number], shared: Written): WholeAnswer {
  const ways: Record<string, string> = {};

  function blankOf(mark: string): Blank {
    const [says, names] = mark.slice(1, -1).split('](') as [string, string];
    const pairs = names.split(' ').map((pair) => pair.split('=') as [string, string?]);
    const met = pairs.filter(([name]) => !(name in usualCues));
    for (const [name, id] of met) {
      const way = rubric.points.find((point) => point.id === name)?.ways.find((one) => one.id === id);
      if (!way || way.flaw || ways[name]) throw new Error(`${mark} must name a new point, and a right way of it`);
      ways[name] = way.id;
    }
    const [name, id] = pairs[0]!;
    const wrong = written.wrong[name] ?? shared.wrong[name];
    if (!id || !wrong) throw new Error(`${mark} needs an id and wrong options`);
    const points = met.map(([point]) => point);
    const { asks, form } = { ...usualCues[name], ...shared.cues[name], ...written.cues[name] };
    if (!asks || !form) throw new Error(`${mark} needs a cue with “asks” and “form”`);
    const why = written.why[name] ?? shared.why[name];
    if (!why) throw new Error(`${mark} needs a reason under “why”`);
    return {
      name,
      points,
      cue: { asks, form },
      right: { id, says, why },
      wrong: wrongOptionsOf(rubric, points, wrong),
    };
  }

  function partOf(part: string, at: number): string | Blank {
    if (at % 2 === 1) return blankOf(part);
    if (/[[\]]/.test(part)) throw new Error(`a blank is not closed in “${part}”`);
    return part;
  }

  const paragraphs = written.text
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.split('\n').map((line) => line.trim().split(cut).map(partOf).filter(Boolean)));
  const [tool] = blanksIn({ paragraphs });
  if (tool?.name !== 'lock') throw new Error('the first blank of an answer is “lock”');
  return { id: tool.right.id, design: { ...emptyDesign, ...written.design }, ways, paragraphs };
}

export function readWholeAnswers(name: string, rubric: Rubric, all: Written): readonly WholeAnswer[] {
  try {
    return all.answers.map((written) => readAnswer(rubric, written, all));
  } catch (error) {
    throw new Error(`${name}: ${(error as Error).message}`, { cause: error });
  }
}
