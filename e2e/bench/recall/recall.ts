// `npm run bench -- --recall`: how many of the cards that a plan shows on its first evening a learner recalls on the
// morning of the interview, with the real plan and its real minutes.

import { type Life, live } from '#lib/node/course/learner.fixture.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { cardsReadIn } from '#lib/plan/types.ts';
import { chance } from '#lib/seeded-random.ts';

type Task = Pick<Life, 'days' | 'minutes' | 'level'> & { readonly missed: number };

/** Means over the learners. A planned card that was never asked counts as not recalled. */
type RecallRow = Task & {
  readonly way: string;
  readonly cards: number;
  readonly recall: number;
  /** Minutes spent on cards until the interview, and those that the plan gave them. */
  readonly spent: number;
  readonly planned: number;
};

const plans = [
  { days: 7, minutes: 25 },
  { days: 12, minutes: 15 },
  { days: 12, minutes: 25 },
  { days: 21, minutes: 25 },
  { days: 60, minutes: 15 },
];
/** One evening in six is missed. */
const tasks: readonly Task[] = plans.flatMap((plan) =>
  [0, Math.round(plan.days / 6)].map((missed) => ({ ...plan, level: 'senior', missed })),
);

/** Any evenings but the first. */
function missedEvenings({ days, missed }: Task, seed: number): readonly number[] {
  const draw = chance(seed + 1000);
  const found = new Set<number>();
  while (found.size < missed) found.add(1 + draw(days - 1));
  return [...found];
}

function measure(task: Task, seed: number): Pick<RecallRow, 'cards' | 'recall' | 'spent' | 'planned'> {
  const { evenings, recallOf } = live({ ...task, seed, missed: missedEvenings(task, seed) });
  const { progress, plan } = evenings[0]!;
  const cards = cardsReadIn(progress, [...plan.tonight, ...plan.later.flatMap(({ steps }) => steps)]);
  return {
    cards: cards.length,
    recall: cards.reduce((sum, id) => sum + recallOf(id), 0) / cards.length,
    spent: evenings.reduce((sum, { cardMinutes }) => sum + cardMinutes, 0),
    planned: minutesOf(evenings.flatMap(({ plan }) => plan.tonight).filter(({ kind }) => kind === 'cards')),
  };
}

export function benchOfRecall(learners: number): readonly RecallRow[] {
  return tasks.map((task) => {
    const results = Array.from({ length: learners }, (_, seed) => measure(task, seed + 1));
    const mean = (name: keyof (typeof results)[number]): number =>
      results.reduce((sum, result) => sum + result[name], 0) / learners;
    return {
      ...task,
      way: 'Fencepost',
      cards: mean('cards'),
      recall: mean('recall'),
      spent: mean('spent'),
      planned: mean('planned'),
    };
  });
}

export function recallTable(rows: readonly RecallRow[], learners: number): string {
  const lines = rows.map(({ days, minutes, missed, cards, recall, spent, planned }) => [
    days,
    minutes,
    missed,
    cards,
    `${(100 * recall).toFixed(1)} %`,
    spent.toFixed(0),
    planned.toFixed(0),
  ]);
  const columns = ['evenings', 'minutes', 'missed', 'cards', 'recalled', 'card min', 'planned'];
  return [
    `The first plan's cards that are recalled on the morning of the interview; mean of ${learners} simulated seniors`,
    ...[columns, ...lines].map((cells) => cells.map((cell) => String(cell).padStart(9)).join(' ')),
  ].join('\n');
}
