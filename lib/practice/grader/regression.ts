// Logistic regression with many outputs over named features. The same examples always give the same weights.

export type Features = ReadonlyMap<string, number>;

/** One target for each output, from 0 to 1; null where the example says nothing about it. */
export type Example = { readonly features: Features; readonly targets: readonly (number | null)[] };

/** Gives the log-odds of each output. */
export type Predict = (features: Features) => Float64Array;

export const probability = (logOdds: number): number => 1 / (1 + Math.exp(-logOdds));

const rounds = 5;
const stepSize = 0.22;
const damping = 0.5;
/** Most outputs are false for most examples. */
const prior = -4;
/** The share of features hidden in each step, so that no verdict rests on a single word. */
const dropout = 0.25;
const negligibleError = 0.02;

function seededRandom(): () => number {
  let state = 1;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) | 0;
    return (state >>> 0) / 2 ** 32;
  };
}

type Row = { readonly columns: readonly number[]; readonly values: readonly number[] };

function logOddsOf({ columns, values }: Row, weights: Float32Array, outputs: number): Float64Array {
  const sums = new Float64Array(outputs).fill(prior);
  for (let at = 0; at < columns.length; at++) {
    const first = columns[at]! * outputs;
    const value = values[at]!;
    if (value !== 0) for (let output = 0; output < outputs; output++) sums[output]! += value * weights[first + output]!;
  }
  return sums;
}

/** AdaGrad: the steps of a feature shrink as it is seen, so rare words are learnt as well as common ones. */
function descend(rows: readonly (Row & Pick<Example, 'targets'>)[], size: number, outputs: number): Float32Array {
  const weights = new Float32Array(size * outputs);
  const squares = new Float32Array(size * outputs).fill(damping);
  const random = seededRandom();
  for (let round = 0; round < rounds; round++) {
    // Small last steps keep the order of the examples from deciding a verdict.
    const step = stepSize * (1 - round / rounds);
    const shuffled = rows.map((row) => ({ row, place: random() })).sort((a, b) => a.place - b.place);
    for (const { row } of shuffled) {
      const { columns, targets } = row;
      const values = row.values.map((value) => (random() < dropout ? 0 : value / (1 - dropout)));
      const sums = logOddsOf({ columns, values }, weights, outputs);
      targets.forEach((target, output) => {
        const error = target === null ? 0 : probability(sums[output]!) - target;
        if (Math.abs(error) < negligibleError) return;
        for (let at = 0; at < columns.length; at++) {
          const gradient = error * values[at]!;
          if (gradient === 0) continue;
          const cell = columns[at]! * outputs + output;
          squares[cell]! += gradient * gradient;
          weights[cell]! -= (step * gradient) / Math.sqrt(squares[cell]!);
        }
      });
    }
  }
  return weights;
}

export function learn(examples: Iterable<Example>): Predict {
  const columnOf = new Map<string, number>();
  const add = (name: string) => columnOf.get(name) ?? columnOf.set(name, columnOf.size).size - 1;
  const rows = Array.from(examples, ({ features, targets }) => ({
    columns: [...features.keys()].map(add),
    values: [...features.values()],
    targets,
  }));
  const outputs = rows[0]?.targets.length ?? 0;
  const weights = descend(rows, columnOf.size, outputs);
  return (features) => {
    const known = [...features].filter(([name]) => columnOf.has(name));
    const row = { columns: known.map(([name]) => columnOf.get(name)!), values: known.map(([, value]) => value) };
    return logOddsOf(row, weights, outputs);
  };
}
