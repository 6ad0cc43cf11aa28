// Cards of kind `sum`. A numeric drill makes their question and answer: with the course's own example in a lesson, and
// with other numbers in each review.
import { drillById } from '#content/drills.ts';
import type { Card } from '#lib/cards/card.ts';
import type { CardFace, Faces } from '#lib/cards/card-face.ts';
import { sumOf } from '#lib/quiz/drill.ts';

/** More repetitions than a learner has in years. */
const maxFaces = 12;
/** A drill with few possible numbers repeats them. */
const maxSeeds = 400;

/**
 * The question and answer of a rule, with the numbers of a seed or, without one, the lesson's own. The answer begins
 * with the result. Null if the rule does not exist, or asks for more than one number.
 */
export function faceOf(rule: string, seed: number | null): CardFace | null {
  const drill = drillById(rule);
  const sum = drill && sumOf(drill, seed);
  const [asked, ...others] = sum?.asked ?? [];
  if (!sum || !asked || others.length > 0) return null;
  const { answer: value, unit, tolerance } = asked;
  const result = [value, unit].filter((part) => part !== undefined).join(' ');
  const answer = [`${result}.`, ...sum.working].join(' ');
  return { question: sum.question, answer, value, unit, tolerance };
}

/**
 * The faces of a rule in the order in which reviews ask them: all different, none like the lesson's own, and never the
 * same answer twice in a row.
 */
function othersOf(rule: string): readonly CardFace[] {
  const found = [faceOf(rule, null)];
  for (let seed = 0; seed < maxSeeds && found.length <= maxFaces; seed += 1) {
    const face = faceOf(rule, seed);
    const isNew = found.every((one) => one?.question !== face?.question);
    if (isNew && found.at(-1)?.value !== face?.value) found.push(face);
  }
  return found.slice(1).filter((face) => face !== null);
}

const kept = new Map<string, readonly CardFace[]>();

/** What a review needs to ask these cards with other numbers each time, also offline. */
export function facesOf(cards: readonly Pick<Card, 'id' | 'sum'>[]): Faces {
  return Object.fromEntries(
    cards.flatMap(({ id, sum }) => {
      if (sum === undefined) return [];
      if (!kept.has(sum)) kept.set(sum, othersOf(sum));
      return [[id, kept.get(sum) ?? []]];
    }),
  );
}
