// For a point or a mistake: the passages that fit it best, with the signals for and against it there and in the whole
// answer.
import { isMistake, type Mistake, type Point } from '../rubric.ts';
import { denied, type Model, mark, named, pooled } from './model.ts';
import { answerFeatures, ownFeatures, type Passage, passageFeatures, passagesOf } from './passages.ts';
import { probability } from './regression.ts';
import { isDismissed, isKeywordList, isQuoted, isRefuted, isSmallTalk, withoutDenial } from './stance.ts';
import type { Signals } from './weights.ts';
import { type Word, wordsOf } from './words.ts';

type LogOdds = (output: string) => number;
type Statement = Passage & {
  readonly odds: LogOdds;
  readonly denies: (id: string) => boolean;
  readonly nearest: ReadonlyMap<string, number>;
};

export type Reading = {
  readonly model: Model;
  readonly words: readonly Word[];
  readonly statements: readonly Statement[];
  readonly whole: LogOdds;
  /** In the statement where it is highest. */
  readonly peak: LogOdds;
};

export type Candidate = { readonly passage: Passage; readonly signals: Signals };

const absent = -9;
const candidates = 3;

/**
 * “I would not use a lock” states one thing and denies another. It denies whatever fits it better without the “not”.
 */
function denialIn(model: Model, words: readonly Word[], passage: Passage): (id: string) => boolean {
  const affirmed = withoutDenial(words, passage);
  if (affirmed === null) return () => false;
  const oddsOf = (some: readonly Word[]) => model.ofPassage(passageFeatures(some, { from: 0, to: some.length }));
  const [asSaid, without] = [oddsOf(words.slice(passage.from, passage.to)), oddsOf(wordsOf(affirmed))];
  return (id) => without[model.outputs.indexOf(id)]! > asSaid[model.outputs.indexOf(id)]!;
}

export function read(model: Model, text: string): Reading {
  const words = wordsOf(text);
  const byName =
    (odds: Float64Array): LogOdds =>
    (output) =>
      odds[model.outputs.indexOf(output)]!;
  const statements = passagesOf(words)
    .filter((passage) => !isKeywordList(words, passage) && !isSmallTalk(words, passage))
    .map((passage) => ({
      ...passage,
      odds: byName(model.ofPassage(passageFeatures(words, passage))),
      denies: denialIn(model, words, passage),
      nearest: model.nearest(ownFeatures(words, passage)),
    }));
  const peaks = Float64Array.from(model.outputs, (output) =>
    Math.max(absent, ...statements.map(({ odds }) => odds(output))),
  );
  return { model, words, statements, whole: byName(model.ofAnswer(answerFeatures(words))), peak: byName(peaks) };
}

export function candidatesFor(
  { model, words, statements, whole, peak }: Reading,
  entry: Point | Mistake,
  replyTo: string | null,
): Candidate[] {
  const { points, mistakes } = model.rubric;
  const { id } = entry;
  const peers = (isMistake(entry) ? mistakes : points).map((peer) => peer.id);
  const opposites = isMistake(entry)
    ? entry.fixedBy
    : mistakes.filter(({ fixedBy }) => fixedBy.includes(id)).map((one) => one.id);
  const ranked = statements.filter(({ denies }) => !denies(id)).sort((a, b) => b.odds(id) - a.odds(id));
  return ranked.slice(0, candidates).map(({ odds, nearest, ...passage }) => ({
    passage,
    signals: {
      base: 1,
      stated: odds(id),
      named: odds(named(id)),
      soundsRight: odds(pooled.right),
      soundsWrong: odds(pooled.wrong),
      soundsDenied: probability(odds(isMistake(entry) ? pooled.refuted : pooled.rejected)),
      rivalLead: Math.max(...peers.map(odds)) - odds(id),
      nearStatement: nearest.get(id) ?? 0,
      nearDenial: nearest.get(denied(id)) ?? 0,
      nearOther: Math.max(0, ...[...nearest].map(([name, similarity]) => (name === id ? 0 : similarity))),
      quoted: Number(isQuoted(words, passage)),
      refuted: Number(isRefuted(words, passage)),
      dismissed: Number(isDismissed(words, passage)),
      answerStates: whole(id),
      answerSoundsWrong: whole(pooled.wrong),
      answerMark: probability(whole(mark)),
      answerRivalLead: Math.max(...peers.map(peak)) - odds(id),
      answerOpposes: probability(Math.max(absent, ...opposites.map(peak))),
      answerLength: Math.log(words.length),
      askedFor: Number(replyTo === id),
      askedForOpposite: Number(replyTo !== null && opposites.includes(replyTo)),
    },
  }));
}
