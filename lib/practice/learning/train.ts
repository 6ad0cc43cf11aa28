// Learns the model. The networks must know how the lexicon does on new text, so they are fitted on the signals that
// each third of the samples gets from a lexicon of the other two.
import { probabilityOf, replySignals, scoreSignals } from '../reading/confidence.ts';
import type { GraderModel, Lexicon, Networks } from '../reading/model.ts';
import { type Signals, signalsOf } from '../reading/signals.ts';
import { type Gap, isMistake } from '../rubric.ts';
import { lexiconLearner } from './lexicon.ts';
import { fitNetwork, type TrainingCase } from './network.ts';
import { closingOf, isLabelled, type LabelledCourse, type Prepared, prepare, targetOf, twin } from './prepare.ts';

const folds = 3;

type HeldOut = { readonly sample: Prepared; readonly signals: Signals };

function heldOut(samples: readonly Prepared[], learnFrom: (isKept: (number: number) => boolean) => Lexicon): HeldOut[] {
  return Array.from({ length: folds }, (_, fold) => {
    const lexicon = learnFrom((number) => number % folds !== fold);
    return samples
      .filter(({ number }) => number % folds === fold)
      .map((sample) => ({
        sample,
        signals: signalsOf(lexicon, sample.context, sample.parsed, sample.replyTo),
      }));
  }).flat();
}

const minLongAnswer = 70;

/** Learners give whole answers, often long ones, so those count more than single phrases. */
function weightOf({ kind, parsed }: Prepared): number {
  if (kind === 'phrase' || kind === twin) return 0.4;
  return kind === 'keywords' ? 4 : parsed.words.length >= minLongAnswer && kind !== 'foreign' ? 1.5 : 1;
}

function fitNetworks(read: readonly HeldOut[]): Networks {
  const casesOf = (ofMistakes: boolean, isAlone: boolean): TrainingCase[] =>
    read.flatMap(({ sample, signals }) =>
      signals.matches
        .filter(({ gap }) => isMistake(gap) === ofMistakes && isLabelled(sample, gap))
        .map(({ gap, inPassage, inAnswer }) => ({
          signals: isAlone ? inPassage : [...inPassage, ...inAnswer],
          target: targetOf(sample, gap.id),
          weight: weightOf(sample),
        })),
    );
  const networks = {
    point: fitNetwork(casesOf(false, false), 12),
    mistake: fitNetwork(casesOf(true, false), 12),
    mistakeAlone: fitNetwork(casesOf(true, true), 8),
  };
  const replies = read.flatMap(({ sample, sample: { replyTo }, signals }) =>
    replyTo
      ? {
          signals: replySignals(networks, signals, replyTo),
          target: closingOf(sample, replyTo),
          weight: weightOf(sample),
        }
      : [],
  );
  const scores = read.flatMap(({ sample: { context, mark }, signals: { matches, impression } }) => {
    const surelyOf = (gap: Gap) =>
      Math.max(0, ...matches.filter((one) => one.gap === gap).map((one) => probabilityOf(networks, one)));
    return mark === null ? [] : { signals: scoreSignals(context, surelyOf, impression), target: mark / 100, weight: 5 };
  });
  return { ...networks, reply: fitNetwork(replies, 4), score: fitNetwork(scores, 4) };
}

export function train(course: LabelledCourse, checksum: string): GraderModel {
  const samples = prepare(course);
  const learnFrom = lexiconLearner(samples);
  return { ...learnFrom(), networks: fitNetworks(heldOut(samples, learnFrom)), checksum };
}
