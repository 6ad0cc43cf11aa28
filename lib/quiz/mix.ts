// Chooses and orders the questions of a mixed quiz. Mixing helps where things are easily confused. So neighbours come
// from different lessons where possible, and questions of one contrast set are next to each other. The same seed and
// questions give the same round.
import { type Depth, depths } from '#lib/cards/card.ts';
import { chance, shuffled } from '#lib/seeded-random.ts';

export type Askable = {
  readonly id: string;
  readonly lesson: string;
  readonly depth: Depth;
  /** The contrast set of its card: questions that share it are easily confused. */
  readonly contrast?: string;
};

export function upTo<A extends Pick<Askable, 'depth'>>(questions: readonly A[], depth: Depth): readonly A[] {
  return questions.filter((question) => depths.indexOf(question.depth) <= depths.indexOf(depth));
}

/** At most `count` of these questions, in the order in which they are asked. */
export function mix<A extends Askable>(
  questions: readonly A[],
  { seed, count }: { seed: number; count: number },
): readonly A[] {
  const next = chance(seed);
  return interleaved(together(chosen(shuffled(questions, next), count)), next);
}

/** Takes one question of each lesson in turn, and puts a question's twin after it. `questions` come shuffled. */
function chosen<A extends Askable>(questions: readonly A[], count: number): readonly A[] {
  const lessons = new Set(questions.map(({ lesson }) => lesson));
  const taken: A[] = [];
  while (taken.length < count && taken.length < questions.length) {
    for (const lesson of lessons) {
      const question = questions.find((one) => one.lesson === lesson && !taken.includes(one));
      if (!question || taken.length >= count) continue;
      taken.push(question);
      const twin = question.contrast === undefined ? undefined : twinOf(question, questions, taken);
      if (twin && taken.length < count) taken.push(twin);
    }
  }
  return taken;
}

/** Another question of the same contrast set, from another lesson if possible. */
function twinOf<A extends Askable>(question: A, questions: readonly A[], taken: readonly A[]): A | undefined {
  if (taken.filter(({ contrast }) => contrast === question.contrast).length > 1) return undefined;
  const free = questions.filter((other) => other.contrast === question.contrast && !taken.includes(other));
  return free.find(({ lesson }) => lesson !== question.lesson) ?? free[0];
}

/** Groups that stay together: at most two questions of one contrast set. Every other question is alone. */
function together<A extends Askable>(questions: readonly A[]): readonly (readonly A[])[] {
  const units: A[][] = [];
  for (const question of questions) {
    const twin = units.find(
      ([first, ...more]) => first?.contrast !== undefined && first.contrast === question.contrast && more.length === 0,
    );
    if (twin) twin.push(question);
    else units.push([question]);
  }
  return units;
}

/**
 * Continues with the lesson that has the most questions left, unless it was just asked. Otherwise the last questions
 * would all come from that lesson.
 */
function interleaved<A extends Askable>(
  units: readonly (readonly A[])[],
  next: (below: number) => number,
): readonly A[] {
  const order: A[] = [];
  let left = shuffled(units, next);
  while (left.length > 0) {
    const last = order.at(-1)?.lesson;
    const fresh = left.filter(([first]) => first?.lesson !== last);
    const among = fresh.length > 0 ? fresh : left;
    const restOf = ([first]: readonly A[]) =>
      left.filter((unit) => unit.some(({ lesson }) => lesson === first?.lesson)).length;
    const most = Math.max(...among.map(restOf));
    const chosen = among.find((unit) => restOf(unit) === most) ?? among[0]!;
    order.push(...chosen);
    left = left.filter((unit) => unit !== chosen);
  }
  return order;
}
