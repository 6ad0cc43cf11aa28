// A learner's progress without their wishes: enough for the browser to plan while they choose a date, minutes and a
// level.
import type { Depth } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { planFrom } from './plan.ts';
import type { OpenLesson, Plan, PlanCard, PlanInput, Settings } from './types.ts';

export type Progress = Omit<PlanInput, 'settings' | 'lessons' | 'cards'> & {
  /** For each level, since deeper passages take longer. */
  readonly lessonsAt: Readonly<Record<Depth, readonly OpenLesson[]>>;
  readonly cards: readonly (PlanCard & { readonly depth: Depth })[];
};

/** The plan leaves out new cards above the learner's level, but keeps those they have begun. */
export function planFor({ lessonsAt, cards, ...progress }: Progress, settings: Settings): Plan {
  const isBegun = ({ memory }: PlanCard) => memory !== null && memory.reps > 0;
  const asked = cards.filter((card) => isBegun(card) || card.first || !isBeyond(card.depth, settings.level));
  return planFrom({ ...progress, settings, lessons: lessonsAt[settings.level], cards: asked });
}
