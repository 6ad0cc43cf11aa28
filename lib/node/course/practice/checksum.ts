// Says whether the model is out of date. It looks at what the code does, so rewording the code changes nothing.
import { createHash } from 'node:crypto';
import { parse } from '#lib/practice/language/stance.ts';
import type { LabelledCourse } from '#lib/practice/learning/prepare.ts';
import { train } from '#lib/practice/learning/train.ts';
import { packModel } from '#lib/practice/reading/model.ts';
import { hashed, passagesOf } from '#lib/practice/reading/passages.ts';
import { closersOf, gapsOf } from '#lib/practice/rubric.ts';

/** A few samples of two questions: enough to run all the training code in a moment. */
const trialOf = (course: LabelledCourse): LabelledCourse =>
  course.slice(0, 2).map(({ context, samples }) => ({ context, samples: samples.filter((_, at) => at % 60 === 0) }));

/** A hash of the ids and ideas, of every sample as the code reads it, and of the model of a trial run. */
export function checksumOf(course: LabelledCourse): string {
  const hash = createHash('sha256').update(packModel(train(trialOf(course), '')));
  for (const { context, samples } of course) {
    hash.update(JSON.stringify([context.id, gapsOf(context).map((gap) => [gap.id, gap.idea, closersOf(gap)])]));
    for (const sample of samples) {
      const { kind, mark, replyTo, text, labels } = sample;
      const parsed = parse(text);
      const words = hashed(parsed, 'topic').map((word) => word && Object.values(word));
      const parts = [...labels, ...passagesOf(parsed)].map((part) => Object.values(part));
      hash.update(JSON.stringify([kind, mark, replyTo, text, words, parsed.moods, parts]));
    }
  }
  return hash.digest('hex');
}
