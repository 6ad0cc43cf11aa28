// How much each signal counts, for a point and for a mistake. All questions share these weights.
// `npm run bench -- --grader --json` fits them again, on answers that the models have not learnt from.
import { probability } from './regression.ts';

const weights = {
  base: [-0.4, 0.56],
  stated: [0.37, -0.06],
  named: [0.35, 0.45],
  soundsRight: [0.23, 0.09],
  soundsWrong: [0.02, 0.22],
  soundsDenied: [-4, -3.32],
  rivalLead: [-0.4, -0.61],
  nearStatement: [6.8, 5.59],
  nearDenial: [0.42, 5.55],
  nearOther: [-6.05, -6.36],
  quoted: [-0.91, -1.26],
  refuted: [0.13, -1.67],
  dismissed: [-2.06, 0.77],
  answerStates: [0.14, 0.43],
  answerSoundsWrong: [-0.17, 0.04],
  answerMark: [1.43, -1.17],
  answerRivalLead: [0.06, -0.23],
  answerOpposes: [-2.93, -1.81],
  answerLength: [0.19, 0.31],
  askedFor: [3.13, 1.16],
  askedForOpposite: [2.26, 0.19],
} as const;

export type Signals = Readonly<Record<keyof typeof weights, number>>;

export const signalNames = Object.keys(weights) as readonly (keyof Signals)[];

export function confidenceOf(signals: Signals, isMistake: boolean): number {
  return probability(signalNames.reduce((sum, name) => sum + signals[name] * weights[name][isMistake ? 1 : 0], 0));
}
