// Fits the weights of the grader's signals: logistic regression by Newton's method, which needs no scaling of the
// signals.
import { probability } from '#lib/practice/grader/regression.ts';
import { type Signals, signalNames } from '#lib/practice/grader/weights.ts';

export type Case = { readonly signals: Signals; readonly target: number };

/** Solves linear equations in place. Each row ends with its right-hand side. */
function solve(rows: number[][]): number[] {
  for (const [at, pivot] of rows.entries()) {
    for (const row of rows.filter((other) => other !== pivot)) {
      const factor = row[at]! / pivot[at]!;
      for (const [column, value] of pivot.entries()) row[column]! -= factor * value;
    }
  }
  return rows.map((row, at) => row.at(-1)! / row[at]!);
}

export function fitWeights(cases: readonly Case[]): number[] {
  const size = signalNames.length;
  let weights = signalNames.map(() => 0);
  for (let round = 0; round < 10; round++) {
    // Starts with a penalty on large weights, so that the equations always have a solution.
    const rows = weights.map((weight, row) => [...weights.map((_, column) => Number(row === column)), weight]);
    for (const { signals, target } of cases) {
      const values = signalNames.map((name) => signals[name]);
      const predicted = probability(values.reduce((sum, value, at) => sum + value * weights[at]!, 0));
      rows.forEach((row, at) => {
        const slope = predicted * (1 - predicted) * values[at]!;
        for (let column = 0; column < size; column++) row[column]! += slope * values[column]!;
        row[size]! += (predicted - target) * values[at]!;
      });
    }
    weights = solve(rows).map((step, at) => weights[at]! - step);
  }
  return weights.map((weight) => Number(weight.toFixed(2)));
}
