// `npm run bench -- --recall`: how soon a learner's mistakes come back, and how many of them and of the first plan's
// cards they recall on the morning of the interview, with the real plan and its real minutes.

import { type Life, live } from '#lib/node/course/learner.fixture.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { cardsIn, cardsReadIn } from '#lib/plan/types.ts';
import { chance } from '#lib/seeded-random.ts';

type Task = Pick<Life, 'days' | 'minutes' | 'level'> & { readonly missed: number };

/** Means over the learners. A planned card that was never asked counts as not recalled. */
type RecallRow = Task & {
  readonly way: string;
  readonly cards: number;
  /** Of the first plan's `cards`. */
  readonly recall: number;
  /** Wrong answers, and the share of them whose card one of the next two sittings deals. The morning is a sitting. */
  readonly mistakes: number;
  readonly dealtSoon: number;
  /** Of the first plan's cards and those of the mistakes. */
  readonly recallWithMistakes: number;
  /** The same, without the cards of sections that the plan has cut. */
  readonly recallOfTaught: number;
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
const tasks: readonly Task[] = [
  // One evening in six is missed.
  ...plans.flatMap((plan) => [0, Math.round(plan.days / 6)].map((missed) => ({ ...plan, missed }))),
  ...[0, 1, 2].map((missed) => ({ days: 14, minutes: 25, missed })),
].map((task) => ({ ...task, level: 'senior' }));

/** Any evenings but the first. */
function missedEvenings({ days, missed }: Task, seed: number): readonly number[] {
  const draw = chance(seed + 1000);
  const found = new Set<number>();
  while (found.size < missed) found.add(1 + draw(days - 1));
  return [...found];
}

function measure(task: Task, seed: number): Omit<RecallRow, keyof Task | 'way'> {
  const { evenings, morning, recallOf } = live({ ...task, seed, missed: missedEvenings(task, seed) });
  const { progress, plan } = evenings[0]!;
  const cards = cardsReadIn(progress, [...plan.tonight, ...plan.later.flatMap(({ steps }) => steps)]);
  const taught = evenings.flatMap((one) => cardsReadIn(one.progress, one.plan.tonight));
  const sittings = [...evenings.map((one) => one.plan), morning].map(({ tonight }) => cardsIn(tonight));
  const mistakes = evenings.flatMap((one) => one.mistakes);
  const dealt = evenings.flatMap((one, at) =>
    one.mistakes.filter((id) =>
      sittings
        .slice(at + 1, at + 3)
        .flat()
        .includes(id),
    ),
  );
  const recallOfAll = (ids: readonly string[]): number => ids.reduce((sum, id) => sum + recallOf(id), 0) / ids.length;
  return {
    cards: cards.length,
    recall: recallOfAll(cards),
    mistakes: mistakes.length,
    dealtSoon: mistakes.length > 0 ? dealt.length / mistakes.length : 1,
    recallWithMistakes: recallOfAll([...new Set([...cards, ...mistakes])]),
    recallOfTaught: recallOfAll([...new Set([...taught, ...mistakes])]),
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
      mistakes: mean('mistakes'),
      dealtSoon: mean('dealtSoon'),
      recallWithMistakes: mean('recallWithMistakes'),
      recallOfTaught: mean('recallOfTaught'),
      spent: mean('spent'),
      planned: mean('planned'),
    };
  });
}

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;

export function recallTable(rows: readonly RecallRow[], learners: number): string {
  const lines = rows.map(({ days, minutes, missed, cards, recall, spent, planned, ...row }) => [
    days,
    minutes,
    missed,
    cards,
    percent(recall),
    spent.toFixed(0),
    planned.toFixed(0),
    row.mistakes.toFixed(0),
    percent(row.dealtSoon),
    percent(row.recallWithMistakes),
    percent(row.recallOfTaught),
  ]);
  const columns = [
    'evenings',
    'minutes',
    'missed',
    'cards',
    'recalled',
    'card min',
    'planned',
    'mistakes',
    'dealt',
    'with them',
    'taught',
  ];
  return [
    `The first plan's cards that are recalled on the morning of the interview; mean of ${learners} simulated seniors`,
    ...[columns, ...lines].map((cells) => cells.map((cell) => String(cell).padStart(9)).join(' ')),
    'dealt: mistakes that come back within two sittings; with them: recall of the cards and the mistakes together',
    'taught: the same, but of the cards that the learner has read',
  ].join('\n');
}
