// Draws the numbers of a point's concrete case, and works out the reply that follows from a way.
import { chance, shuffled } from '#lib/seeded-random.ts';
import type { Point, RowValues, Way } from '../rubric.ts';
import { evaluate, type FormulaFunctions } from './expression.ts';

export type Probe = {
  readonly point: string;
  readonly question: string;
  readonly right: number;
  readonly why: string;
  /** From low to high. */
  readonly options: readonly number[];
};

type Numbers = Readonly<Record<string, number>>;
type Draw = (below: number) => number;

const optionCount = 6;

/** The learner's own `lease` takes the place of the drawn one, if it is long enough for the rest of the case. */
function drawNumbers({ probe }: Point, draw: Draw, lease: number | undefined): Numbers {
  const numbers: Record<string, number> = {};
  for (const [name, from] of Object.entries(probe.numbers)) {
    if (typeof from === 'string') numbers[name] = Number(evaluate(from, numbers));
    else if (name === 'lease' && Number.isInteger(lease) && lease! >= Math.min(...from)) numbers[name] = lease!;
    else numbers[name] = from[draw(from.length)]!;
  }
  return numbers;
}

/** They evaluate the way's condition on a row, whose columns come in the order of their names. */
function rowFunctions({ condition, ways }: Point, way: Way): FormulaFunctions {
  const { names = {}, constants = {} } = condition ?? {};
  const columns = Object.keys(names).filter((name) => !(name in constants));
  const holdsFor = (values: RowValues): number =>
    Number(Boolean(evaluate(way.condition ?? ways[0]?.condition ?? 'true', { ...constants, ...values })));
  const passes = (...row: number[]): number => holdsFor(Object.fromEntries(row.map((one, at) => [columns[at], one])));
  return {
    passes,
    passesRow: (place) => holdsFor(condition?.rows[place - 1]?.values ?? {}),
    inTurn(times, step, first, ...rest) {
      let passed = 0;
      while (passed < times && passes(first + passed * step, ...rest)) passed++;
      return passed;
    },
  };
}

export function drawProbe(point: Point, way: Way, seed: number, lease?: number): Probe {
  const draw = chance(seed);
  const replyOf = (one: Way, numbers: Numbers): number =>
    Number(evaluate(one.gives ?? point.probe.gives, numbers, rowFunctions(point, one)));
  const numbers = drawNumbers(point, draw, lease);
  const right = replyOf(way, numbers);
  const filled = (words: string): string =>
    words.replace(/\{([^}]+)\}/g, (_, formula: string) => String(evaluate(formula, { ...numbers, right })));
  // One option is what another way gives. The rest are right replies of other draws, so that none stands out.
  const rivals = point.ways.filter((one) => one.case === way.case && !one.flaw !== !way.flaw);
  const rival = shuffled(rivals, draw)
    .map((one) => replyOf(one, numbers))
    .find((reply) => reply !== right);
  const likely = Array.from({ length: 30 }, () => replyOf(way, drawNumbers(point, draw, lease)));
  const near = Array.from({ length: optionCount }, (_, at) => Math.max(right, ...likely) + at + 1);
  const options = [...new Set([right, rival ?? right, ...likely, ...near])].slice(0, optionCount);
  return {
    point: point.id,
    question: filled(way.case ?? point.probe.case),
    right,
    why: filled(way.why ?? way.flaw ?? point.probe.why),
    options: options.sort((one, two) => one - two),
  };
}
