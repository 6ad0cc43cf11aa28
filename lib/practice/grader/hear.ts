// Judges an answer: which points and mistakes it states, in which words, and how surely.
import { type Heard, type Hearing, isMistake, type Mistake, type Point } from '../rubric.ts';
import { type Model, mark } from './model.ts';
import type { Passage } from './passages.ts';
import { probability } from './regression.ts';
import { scoreOf } from './score.ts';
import { candidatesFor, type Reading, read } from './signals.ts';
import { confidenceOf } from './weights.ts';
import { type Range, type Word, wordSet } from './words.ts';

/** From `doubtful` on, the learner is asked. */
const thresholds = { doubtful: 0.28, sure: 0.55 } as const;
const clauseReach = 4;
const conjunctions = wordSet('and so but because');

type Match = { readonly passage: Passage; readonly confidence: number };

const noMatch: Match = { passage: { from: 0, to: 0 }, confidence: 0 };

function bestMatch(reading: Reading, entry: Point | Mistake, replyTo: string | null): Match {
  return candidatesFor(reading, entry, replyTo)
    .map(({ passage, signals }) => ({ passage, confidence: confidenceOf(signals, isMistake(entry)) }))
    .reduce((best, match) => (match.confidence > best.confidence ? match : best), noMatch);
}

/** Moves both ends to the nearest punctuation or conjunction, so that a quotation reads well. */
function rangeOf(words: readonly Word[], { from, to }: Passage): Range {
  const snap = (at: number): number => {
    const nearby = Array.from({ length: clauseReach + 1 }, (_, distance) => [at - distance, at + distance]).flat();
    return (
      nearby.find((place) => words[place - 1]?.clause !== words[place]?.clause) ??
      nearby.find((place) => conjunctions.has(words[place]?.text ?? '')) ??
      at
    );
  };
  return { start: words[snap(from)]!.start, end: words[snap(to) - 1]!.end };
}

export function hear(model: Model, text: string, replyTo: string | null = null): Hearing {
  const reading = read(model, text);
  if (reading.statements.length === 0) return { score: 0, points: [], mistakes: [], tooLittle: true };
  const { rubric } = model;
  const matches = new Map(
    [...rubric.points, ...rubric.mistakes].map((entry) => [entry.id, bestMatch(reading, entry, replyTo)]),
  );
  const heard = ({ id }: Point | Mistake): Heard[] => {
    const { passage, confidence } = matches.get(id)!;
    if (confidence < thresholds.doubtful) return [];
    const { start, end } = rangeOf(reading.words, passage);
    return [{ id, sure: confidence >= thresholds.sure, evidence: [{ start, end, text: text.slice(start, end) }] }];
  };
  return {
    score: scoreOf(rubric, (id) => matches.get(id)!.confidence, probability(reading.whole(mark))),
    points: rubric.points.flatMap(heard),
    mistakes: rubric.mistakes.flatMap(heard),
    tooLittle: false,
  };
}
