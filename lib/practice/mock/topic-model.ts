// Learns from labelled questions what a question is about. It is a softmax regression that is small enough to learn
// in each build, and the same questions always give the same model.
import { chance, shuffled } from '#lib/seeded-random.ts';
import { topics } from '../interview/mock.ts';
import { type Word, wordsOf } from '../language/words.ts';
import { isQuestion } from './question-parts.ts';

/**
 * `effect` asks where the result goes, which each case tells under a topic of its own. `open` is a fair question that
 * no case answers. `none` is small talk, a statement or a plea for the solution.
 */
export const questionLabels = [...topics, 'effect', 'open', 'none'] as const;
export type QuestionLabel = (typeof questionLabels)[number];
export type LabelledQuestion = { readonly text: string; readonly label: QuestionLabel };

/** The name of each stem's group of related words. */
type Groups = ReadonlyMap<string, string>;

export type TopicModel = {
  readonly groups: Groups;
  /** Each feature has a row, with a weight for each label. */
  readonly rows: ReadonlyMap<string, number>;
  readonly weights: Float32Array;
  /** For each row. It is near 1 if the feature occurs with only one label, and low for words such as “the”. */
  readonly strengths: Float32Array;
};
export type LabelGuess = { readonly label: QuestionLabel; readonly chance: number };

const size = questionLabels.length;
const rounds = 6;
const stepSize = 0.8;
const damping = 0.05;
const negligibleError = 0.005;
const pieceLength = 4;
/** How many words apart two words still form a pair. */
const reach = 8;

function featuresOf(groups: Groups, words: readonly Word[]): ReadonlyMap<string, number> {
  const features = new Map([[isQuestion(words) ? '?' : '.', 1]]);
  const kinds = words.map(({ stem }) => groups.get(stem) ?? stem);
  words.forEach(({ text, stem }, at) => {
    const kind = kinds[at]!;
    features.set(stem, 1);
    if (kind !== stem) features.set(kind, 1.4);
    features.set(`${words[at - 1]?.stem ?? '^'} ${stem}`, 0.5);
    features.set(`${kinds[at - 1] ?? '^'}+${kind}`, 0.5);
    for (const before of kinds.slice(Math.max(0, at - reach), at)) features.set(`${before}…${kind}`, 0.3);
    // Pieces of a word let a typo or an unknown form count as the word.
    const pieces = text.length < pieceLength ? 0 : text.length + 3 - pieceLength;
    for (let start = 0; start < pieces; start++)
      features.set(`~${`<${text}>`.slice(start, start + pieceLength)}`, 1 / Math.sqrt(pieces));
  });
  return features;
}

type Input = { readonly rows: readonly number[]; readonly values: readonly number[] };

/** It has length 1. Unknown features count towards that, so a question in unknown words gets an unsure guess. */
function scaled({ rows, values }: Input, strengths: Float32Array): Input {
  const strong = values.map((value, at) => value * (strengths[rows[at]!] ?? strengthOf([])));
  const length = Math.sqrt(strong.reduce((sum, value) => sum + value * value, 0));
  return { rows, values: strong.map((value) => value / length) };
}

/** `counts` says how often a feature occurs with each label. */
function strengthOf(counts: ArrayLike<number>): number {
  let total = 1;
  let squares = 0;
  for (let label = 0; label < size; label++) {
    total += counts[label] ?? 0;
    squares += ((counts[label] ?? 0) + 1 / size) ** 2;
  }
  return (squares / total ** 2) ** 0.7;
}

function chancesOf(weights: Float32Array, { rows, values }: Input): readonly number[] {
  const odds = questionLabels.map((_, label) => {
    let sum = 0;
    for (let at = 0; at < rows.length; at++)
      if (rows[at]! >= 0) sum += weights[rows[at]! * size + label]! * values[at]!;
    return Math.exp(sum);
  });
  const total = odds.reduce((sum, one) => sum + one);
  return odds.map((one) => one / total);
}

/** Each of `related` is a line of words that are used alike. */
export function learnTopics(questions: readonly LabelledQuestion[], related: readonly string[]): TopicModel {
  const groups = new Map(related.flatMap((line, at) => wordsOf(line).map(({ stem }) => [stem, `#${at}`] as const)));
  const rows = new Map<string, number>();
  const rowOf = (name: string): number => rows.get(name) ?? rows.set(name, rows.size).size - 1;
  const read = questions.map(({ text, label }) => {
    const features = featuresOf(groups, wordsOf(text));
    return {
      rows: [...features.keys()].map(rowOf),
      values: [...features.values()],
      right: questionLabels.indexOf(label),
    };
  });
  const counts = new Uint16Array(rows.size * size);
  for (const one of read) for (const row of one.rows) counts[row * size + one.right]! += 1;
  const strengths = new Float32Array(rows.size).map((_, row) =>
    strengthOf(counts.subarray(row * size, (row + 1) * size)),
  );
  const examples = read.map((one) => ({ input: scaled(one, strengths), right: one.right }));

  const weights = new Float32Array(counts.length);
  // AdaGrad: the steps of a feature shrink as it is seen, so rare words are learnt as well as common ones.
  const squares = new Float32Array(counts.length).fill(damping);
  const draw = chance(1);
  for (let round = 0; round < rounds; round++) {
    for (const { input, right } of shuffled(examples, draw)) {
      chancesOf(weights, input).forEach((one, label) => {
        const error = one - Number(label === right);
        for (let at = 0; Math.abs(error) >= negligibleError && at < input.rows.length; at++) {
          const cell = input.rows[at]! * size + label;
          const gradient = error * input.values[at]!;
          squares[cell]! += gradient * gradient;
          weights[cell]! -= (stepSize * gradient) / Math.sqrt(squares[cell]!);
        }
      });
    }
  }
  return { groups, rows, weights, strengths };
}

export function guessLabels(
  { groups, rows, weights, strengths }: TopicModel,
  words: readonly Word[],
): readonly LabelGuess[] {
  const features = featuresOf(groups, words);
  const input = { rows: [...features.keys()].map((name) => rows.get(name) ?? -1), values: [...features.values()] };
  return chancesOf(weights, scaled(input, strengths)).map((one, at) => ({ label: questionLabels[at]!, chance: one }));
}
