// Holds the reading of a text against a rubric: which points and mistakes it states, in which words, and how surely.
import { type Claim, thresholds } from '../claim.ts';
import { wordSet, wordsOf } from '../language/words.ts';
import type { ReadingContext } from '../reading/context.ts';
import type { GraderModel } from '../reading/model.ts';
import { glue } from '../reading/passages.ts';
import { type Reading, read } from '../reading/read.ts';
import type { Gap, Heard, Hearing } from '../rubric.ts';
import { withWays } from './with-ways.ts';

const field = wordsOf(
  'lock lease database transaction redis etcd queue retry expire renew epoch version conditional unique atomic idempotency cache server crash pause timeout duplicate concurrency race alert log sql update insert select commit key row table counter worker request consistent distributed postgres monitoring shard replica',
).map(({ stem }) => stem);

const everyday = wordSet(
  'not how can could should must if when but because about all some any one each every know think good get make take give go last time day week month year now up out too more than other another same new old people want see say tell sometimes question answer',
);

/** Whether a text is an answer at all. A weak answer is one, so a single word of the question or the field will do. */
function isRelated({ prompt }: ReadingContext, { claims, parsed }: Reading): boolean {
  if (claims.some(({ isNamed, confidence }) => isNamed || confidence >= thresholds.doubtful)) return true;
  const ofPrompt = new Set(wordsOf(prompt).map(({ stem }) => stem));
  return parsed.words
    .filter(({ text, value }) => !glue.has(text) && !everyday.has(text) && value === null)
    .some(({ stem }) => ofPrompt.has(stem) || field.includes(stem));
}

/** `replyTo` is the point or mistake whose follow-up the text answers. */
export function hear(model: GraderModel, context: ReadingContext, text: string, replyTo?: Gap): Hearing {
  const reading = read(model, context, text, replyTo);
  const { claims, score, parsed } = reading;
  const surest = ({ idea }: Gap): Claim | undefined =>
    claims.filter((claim) => claim.idea === idea).sort((one, two) => two.confidence - one.confidence)[0];
  const heard = (gap: Gap): Heard[] => {
    const claim = surest(gap);
    if (!claim || claim.confidence < thresholds.doubtful) return [];
    return [{ id: gap.id, sure: claim.confidence >= thresholds.sure, evidence: [claim.evidence] }];
  };
  // “Nothing” is a whole reply.
  if (replyTo ? parsed.words.length === 0 : !isRelated(context, reading))
    return { score: 0, points: [], mistakes: [], tooLittle: true, claims: [] };
  const points = context.points.flatMap(heard);
  const mistakes = context.mistakes.flatMap(heard);
  return withWays(
    context,
    { score, points, mistakes, tooLittle: false },
    { text, parsed, claims },
    replyTo !== undefined,
  );
}
