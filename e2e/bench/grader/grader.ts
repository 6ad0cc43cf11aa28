// Cross-validates the grader: each quarter of the labelled answers is heard by a model that learnt from the other
// three.
import { samplesOf } from '#lib/node/course/practice/grader.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { hear } from '#lib/practice/grader/hear.ts';
import { type Model, train } from '#lib/practice/grader/model.ts';
import type { Sample } from '#lib/practice/grader/samples.ts';
import { candidatesFor, read } from '#lib/practice/grader/signals.ts';
import { signalNames } from '#lib/practice/grader/weights.ts';
import { type Heard, type Hearing, isMistake } from '#lib/practice/rubric.ts';
import { type Case, fitWeights } from './fit-weights.ts';

const folds = 4;
/** Two answers make a pair if their marks differ by this much. */
const clearLead = 25;

type Judged = Sample &
  Hearing & { readonly question: string; readonly mark: number; readonly saidPoints: readonly string[] };
type Figures = Readonly<Record<string, string>>;

function targetOf({ labels }: Sample, id: string): number {
  return Math.max(
    0,
    ...labels.map((label) => (label.id === id ? { said: 1, partly: 0.5, denied: 0 }[label.stance] : 0)),
  );
}

function casesOf(model: Model, sample: Sample): (Case & { readonly isMistake: boolean })[] {
  const reading = read(model, sample.text);
  return [...model.rubric.points, ...model.rubric.mistakes].flatMap((entry) => {
    const [best] = candidatesFor(reading, entry, sample.replyTo);
    return best ? [{ signals: best.signals, target: targetOf(sample, entry.id), isMistake: isMistake(entry) }] : [];
  });
}

function figuresOf(answers: readonly Judged[]): Figures {
  const share = (results: readonly boolean[]) =>
    `${((100 * results.filter(Boolean).length) / results.length).toFixed(1)} % of ${results.length}`;
  const sure = (heard: readonly Heard[]) => heard.filter((one) => one.sure).map(({ id }) => id);
  const worseThan = (one: Judged) =>
    answers.filter(({ question, mark }) => question === one.question && mark <= one.mark - clearLead);
  const ofKind = (kind: string) => answers.filter((one) => one.kind === kind);
  const isNamed = (one: Judged) => sure(one.mistakes).some((id) => targetOf(one, id) > 0);
  return {
    'pairs in order': share(answers.flatMap((one) => worseThan(one).map(({ score }) => score < one.score))),
    'said points that are heard': share(
      answers.flatMap((one) => one.saidPoints.map((id) => sure(one.points).includes(id))),
    ),
    'heard points that were said, at least partly': share(
      answers.flatMap((one) => sure(one.points).map((id) => targetOf(one, id) > 0)),
    ),
    'strong answers accused': share(
      answers.filter(({ mark }) => mark >= 75).map((one) => sure(one.mistakes).length > 0),
    ),
    'wrong answers with their mistake named': share(ofKind('misconception').map(isNamed)),
    'good answers with their one mistake named': share(ofKind('mixed').map(isNamed)),
    'keyword lists that earn a point': share(ofKind('keywords').map((one) => sure(one.points).length > 0)),
  };
}

export function benchOfGrader(): { readonly figures: Figures; readonly weights: Readonly<Record<string, number[]>> } {
  const answers: Judged[] = [];
  const cases: ReturnType<typeof casesOf> = [];
  for (const question of allQuestions()) {
    const samples = samplesOf(question.id);
    for (let fold = 0; fold < folds; fold++) {
      const model = train(
        question,
        samples.filter((_, at) => at % folds !== fold),
      );
      for (const sample of samples.filter((_, at) => at % folds === fold)) {
        cases.push(...casesOf(model, sample));
        if (sample.mark === null) continue;
        const saidPoints = question.points.map(({ id }) => id).filter((id) => targetOf(sample, id) === 1);
        answers.push({ ...sample, ...hear(model, sample.text), mark: sample.mark, question: question.id, saidPoints });
      }
    }
  }
  const fitted = [false, true].map((wanted) => fitWeights(cases.filter((one) => one.isMistake === wanted)));
  const weights = Object.fromEntries(signalNames.map((name, at) => [name, fitted.map((list) => list[at]!)]));
  return { figures: figuresOf(answers), weights };
}
