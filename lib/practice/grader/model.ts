// Learns from a question's labelled answers which words state each point and each mistake.
import { isMistake, type Rubric } from '../rubric.ts';
import { indexPhrasings, type Nearest } from './neighbours.ts';
import { answerFeatures, ownFeatures, type Passage, passageFeatures, passagesOf } from './passages.ts';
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
/** The output for naming a point or mistake, whether to state or to deny it. */
export const named = (id: string): string => `named ${id}`;
export const denied = (id: string): string => `denied ${id}`;
export const mark = 'the mark';

export type Model = {
  readonly rubric: Rubric;
  /** The names of the outputs of both predictions, in order. */
  readonly outputs: readonly string[];
  readonly ofPassage: Predict;
  readonly ofAnswer: Predict;
  readonly nearest: Nearest;
};

function targetsOf({ id, stance }: Label, rubric: Rubric): readonly (readonly [output: string, target: number])[] {
  const isWrong = rubric.mistakes.some((mistake) => mistake.id === id);
  if (stance === 'denied')
    return [
      [isWrong ? pooled.refuted : pooled.rejected, 1],
      [named(id), 1],
    ];
  const target = stance === 'said' ? 1 : 0.5;
  return [
    [id, target],
    [named(id), target],
    [isWrong ? pooled.wrong : pooled.right, target],
  ];
}

/** The words that both have, as a share of the shorter one. */
function overlap(words: readonly Word[], { from, to }: Passage, label: Label): number {
  const isLabelled = ({ start }: Word) => start >= label.start && start < label.end;
  const shared = words.slice(from, to).filter(isLabelled).length;
  return shared && shared / Math.min(Math.max(to - from, 8), words.filter(isLabelled).length);
}

/** The rubric's own replies are samples too, since learners repeat them. */
function strongReplies({ points, mistakes }: Rubric): Sample[] {
  return [...points, ...mistakes].map((entry) => {
    const label = (id: string, stance: Label['stance']): Label => ({ id, stance, start: 0, end: entry.reply.length });
    const labels = isMistake(entry)
      ? [label(entry.id, 'denied'), ...entry.fixedBy.map((id, at) => label(id, at === 0 ? 'said' : 'partly'))]
      : [label(entry.id, 'said')];
    return { kind: 'reply', mark: null, replyTo: entry.id, text: entry.reply, labels };
  });
}

export function train(rubric: Rubric, samples: readonly Sample[]): Model {
  const outputs = [...rubric.points, ...rubric.mistakes]
    .map(({ id }) => id)
    .concat(also)
    .flatMap((id) => [id, named(id)])
    .concat(Object.values(pooled), mark);
  const read = [...samples, ...strongReplies(rubric)].map((sample) => ({ ...sample, words: wordsOf(sample.text) }));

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
  const phrasings = read.flatMap(({ words, labels }) =>
    labels.map(({ id, stance, start, end }) => ({
      name: stance === 'denied' ? denied(id) : id,
      features: ownFeatures(words, {
        from: words.findIndex((word) => word.end > start),
        to: words.findLastIndex((word) => word.start < end) + 1,
      }),
    })),
  );
  return {
    rubric,
    outputs,
    nearest: indexPhrasings(phrasings),
    ofPassage: learn(passages()),
    ofAnswer: learn(answers),
  };
}
