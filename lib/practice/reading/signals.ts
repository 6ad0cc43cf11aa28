// Looks up the passages of a text and the text as a whole, and collects the signals that the networks weigh.

import { type Parsed, shareOf } from '../language/stance.ts';
import { closersOf, type Gap, gapsOf, isMistake } from '../rubric.ts';
import { log } from './arithmetic.ts';
import { anyClosing, closing, phrasing, pooled, type ReadingContext } from './context.ts';
import { type AnswerPassage, highest, type Match, matchOf, type TopicMatch } from './match.ts';
import type { Lexicon } from './model.ts';
import { type Name, namesIn } from './names.ts';
import { featuresOf, glue, hashed, passagesOf, scaleOf } from './passages.ts';
import { nearestTo, predictor } from './table.ts';

export type Signals = {
  readonly matches: readonly Match[];
  readonly topics: readonly TopicMatch[];
  /** For the rules. The networks do not weigh them, so a change of terms needs no training. */
  readonly names: readonly Name[];
  /** About the text as a whole, such as how much it resembles well-marked answers. */
  readonly impression: readonly number[];
  /** About the text as a reply; empty for a first answer. */
  readonly asReply: readonly number[];
};

function passagesIn({ lookups }: Lexicon, context: ReadingContext, parsed: Parsed): AnswerPassage[] {
  const gaps = gapsOf(context);
  const asserted = hashed(parsed, 'asserted');
  const topic = hashed(parsed, 'topic');
  const assertedIn = predictor(lookups.asserted, context.id, [...gaps, pooled.right, pooled.wrong, pooled.denial]);
  const topicOf = predictor(lookups.topic, context.id, gaps);
  return passagesOf(parsed).map((span) => {
    const features = featuresOf(asserted, span);
    let nearest: Map<string, number> | undefined;
    return {
      span,
      stated: assertedIn(features),
      topic: topicOf(featuresOf(topic, span)),
      nearest: () => (nearest ??= nearestTo(lookups.phrasings, context.id, features)),
    };
  });
}

export function signalsOf(lexicon: Lexicon, context: ReadingContext, parsed: Parsed, replyTo?: Gap): Signals {
  const gaps = gapsOf(context);
  const names = namesIn(parsed, context.ideas);
  const passages = passagesIn(lexicon, context, parsed);
  const words = hashed(parsed, 'asserted');
  const all = { from: 0, to: words.length };
  const features = featuresOf(words, all);
  const outputs = [...gaps, pooled.wrong, pooled.mark, ...(replyTo ? [closing(replyTo), anyClosing] : [])];
  const whole = predictor(lexicon.lookups.whole, context.id, outputs)(features, scaleOf(words));
  const [soundsWrong = 0, mark = 0, ...closes] = whole.slice(gaps.length);
  const peaks = gaps.map((_, at) => highest(passages.map(({ stated }) => stated[at]!)));
  const grammar = parsed.words.filter(({ text }) => glue.has(text)).length / Math.max(1, words.length);
  const topics = gaps.flatMap((gap, at): TopicMatch[] => {
    const odds = highest(passages.map(({ topic }) => topic[at]!));
    const best = passages.find(({ topic }) => topic[at] === odds);
    return best ? [{ gap, passage: best.span, odds }] : [];
  });

  const ofAnswer = (at: number) => [whole[at]!, soundsWrong, mark, log(words.length), grammar];
  const scan = { lexicon, context, parsed, replyTo, passages, topics, peaks, ofAnswer };
  const replies = replyTo && nearestTo(lexicon.lookups.phrasings, context.id, features);
  const asReply = replyTo
    ? [
        ...closes,
        soundsWrong,
        ...[true, false].map((isRight) => replies?.get(phrasing.reply(replyTo.id, isRight)) ?? 0),
        highest(closersOf(replyTo).map((id) => peaks[gaps.findIndex((gap) => gap.id === id)]!)),
        highest(passages.map(({ stated }) => stated.at(-1)!)),
        shareOf(parsed, all, 'denied', 'subject'),
        shareOf(parsed, all, 'dismissed', 'quoted'),
        log(1 + words.filter(Boolean).length),
        Number(isMistake(replyTo)),
      ]
    : [];
  const impression = [
    mark,
    soundsWrong,
    grammar,
    log(1 + words.length),
    shareOf(parsed, all, 'denied', 'dismissed'),
    shareOf(parsed, all, 'listed'),
  ];
  return { matches: gaps.flatMap((gap, at) => matchOf(scan, gap, at)), topics, names, impression, asReply };
}
