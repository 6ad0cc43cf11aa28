// How much each signal counts, for a point and for a mistake. All questions share these weights.
// `npm run bench -- --grader --json` fits them again, on answers that the models have not learnt from.
import { probability } from './regression.ts';

const weights = {
  base: [-0.59, 0.47],
  stated: [0.36, -0.17],
  named: [0.37, 0.54],
  soundsRight: [0.22, 0.08],
  soundsWrong: [0.03, 0.21],
  soundsDenied: [-3.97, -3.65],
  rivalLead: [-0.37, -0.61],
  nearStatement: [7.03, 5.65],
  nearDenial: [0.14, 5.08],
  nearOther: [-5.76, -6.17],
  quoted: [-0.95, -1.42],
  refuted: [0.07, -1.68],
  dismissed: [-2.17, 0.68],
  answerStates: [0.14, 0.44],
  answerSoundsWrong: [-0.18, 0.05],
  answerMark: [1.57, -1.36],
  answerRivalLead: [0.05, -0.23],
  answerOpposes: [-2.78, -1.74],
  answerLength: [0.22, 0.33],
  askedFor: [3.2, 1.18],
  askedForOpposite: [2.42, 0.19],
} as const;

export type Signals = Readonly<Record<keyof typeof weights, number>>;

export const signalNames = Object.keys(weights) as readonly (keyof Signals)[];

export function confidenceOf(signals: Signals, isMistake: boolean): number {
  return probability(signalNames.reduce((sum, name) => sum + signals[name] * weights[name][isMistake ? 1 : 0], 0));
}
