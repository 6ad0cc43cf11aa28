// Learns from a question's labelled answers which words state each point and each mistake.
import type { Rubric } from '#lib/practice/rubric.ts';
import { answerFeatures, type Passage, passageFeatures, passagesOf } from './passages.ts';
import { type Example, learn, type Predict } from './regression.ts';
import { also, type Label, type Sample } from './samples.ts';
import { type Word, wordsOf } from './words.ts';

/** Outputs besides the ids of the rubric. They pool the examples of all points or of all mistakes. */
export const pooled = {
  right: 'any point',
  wrong: 'any mistake',
  rejected: 'point rejected',
  refuted: 'mistake refuted',
} as const;
export const mark = 'the mark';

export type Model = {
  readonly rubric: Rubric;
  /** The names of the outputs of both predictions, in order. */
  readonly outputs: readonly string[];
  readonly ofPassage: Predict;
  readonly ofAnswer: Predict;
};

function targetsOf({ id, stance }: Label, rubric: Rubric): readonly (readonly [output: string, target: number])[] {
  const isMistake = rubric.mistakes.some((mistake) => mistake.id === id);
  if (stance === 'denied') return [[isMistake ? pooled.refuted : pooled.rejected, 1]];
  const target = stance === 'said' ? 1 : 0.5;
  return [
    [id, target],
    [isMistake ? pooled.wrong : pooled.right, target],
  ];
}

/** The words that both have, as a share of the shorter one. */
function overlap(words: readonly Word[], { from, to }: Passage, label: Label): number {
  const isLabelled = ({ start }: Word) => start >= label.start && start < label.end;
  const shared = words.slice(from, to).filter(isLabelled).length;
  return shared && shared / Math.min(Math.max(to - from, 8), words.filter(isLabelled).length);
}

export function train(rubric: Rubric, samples: readonly Sample[]): Model {
  const outputs = [...rubric.points, ...rubric.mistakes].map(({ id }) => id).concat(also, Object.values(pooled), mark);
  const read = samples.map((sample) => ({ ...sample, words: wordsOf(sample.text) }));

  /** A passage with only the edge of a label is an example neither for nor against it. */
  function targets(labels: readonly Label[], covered: (label: Label) => number): (number | null)[] {
    const found: (number | null)[] = outputs.map((name) => (name === mark ? null : 0));
    for (const label of labels) {
      const share = covered(label);
      for (const [name, target] of share > 0.2 ? targetsOf(label, rubric) : []) {
        const at = outputs.indexOf(name);
        found[at] = share >= 0.65 ? Math.max(found[at] ?? 0, target) : found[at] || null;
      }
    }
    return found;
  }

  function* passages(): Generator<Example> {
    for (const { words, labels } of read) {
      for (const passage of passagesOf(words)) {
        yield {
          features: passageFeatures(words, passage),
          targets: targets(labels, (label) => overlap(words, passage, label)),
        };
      }
    }
  }

  const answers = read.map((sample) => ({
    features: answerFeatures(sample.words),
    targets: targets(sample.labels, () => 1).with(-1, sample.mark === null ? null : sample.mark / 100),
  }));
  return { rubric, outputs, ofPassage: learn(passages()), ofAnswer: learn(answers) };
}
