// `npm run bench -- --recall`: how soon a learner's mistakes come back, and how many of them and of the first plan's
// cards they recall on the morning of the interview, through the site's real actions and store.

import { essentialCards } from '#content/essential-cards.ts';
import { type Life, live } from '#lib/node/server/plan/learner/life.fixture.ts';
import { drawEvenings, foreseenBy } from '#lib/node/server/plan/learner/promise.fixture.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { cardsIn, cardsReadIn } from '#lib/plan/types.ts';

type Task = Pick<Life, 'days' | 'minutes' | 'level'> & { readonly missed: number };

/** Means over the learners. A planned card that was never asked counts as not recalled. */
type RecallRow = Task & {
  readonly way: string;
  readonly cards: number;
  /** Of the first plan's `cards`. */
  readonly recall: number;
  readonly recallOfEssential: number;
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
  { days: 7, minutes: 25, missed: 2 },
  ...[0, 1, 2].map((missed) => ({ days: 14, minutes: 25, missed })),
].map((task) => ({ ...task, level: 'senior' }));

async function measure(task: Task, seed: number): Promise<Omit<RecallRow, keyof Task | 'way'>> {
  const missed = drawEvenings(task.missed, 1, task.days - 1, seed);
  const { promised, progressAtFirst, evenings, morning, recallOf } = await live({ ...task, seed, missed });
  const cards = cardsReadIn(progressAtFirst, foreseenBy(promised));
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
    recallOfEssential: recallOfAll(essentialCards),
    mistakes: mistakes.length,
    dealtSoon: mistakes.length > 0 ? dealt.length / mistakes.length : 1,
    recallWithMistakes: recallOfAll([...new Set([...cards, ...mistakes])]),
    recallOfTaught: recallOfAll([...new Set([...taught, ...mistakes])]),
    spent: evenings.reduce((sum, { cardMinutes }) => sum + cardMinutes, 0),
    planned: minutesOf(evenings.flatMap(({ plan }) => plan.tonight).filter(({ kind }) => kind === 'cards')),
  };
}

/** One life after the other, since each has the site to itself. */
export async function benchOfRecall(learners: number): Promise<readonly RecallRow[]> {
  const rows: RecallRow[] = [];
  for (const task of tasks) {
    const results: Awaited<ReturnType<typeof measure>>[] = [];
    for (let seed = 1; seed <= learners; seed += 1) results.push(await measure(task, seed));
    const mean = (name: keyof (typeof results)[number]): number =>
      results.reduce((sum, result) => sum + result[name], 0) / learners;
    rows.push({
      ...task,
      way: 'Fencepost',
      cards: mean('cards'),
      recall: mean('recall'),
      recallOfEssential: mean('recallOfEssential'),
      mistakes: mean('mistakes'),
      dealtSoon: mean('dealtSoon'),
      recallWithMistakes: mean('recallWithMistakes'),
      recallOfTaught: mean('recallOfTaught'),
      spent: mean('spent'),
      planned: mean('planned'),
    });
  }
  return rows;
}

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;

export function recallTable(rows: readonly RecallRow[], learners: number): string {
  const lines = rows.map(({ days, minutes, missed, cards, recall, spent, planned, ...row }) => [
    days,
    minutes,
    missed,
    cards,
    percent(recall),
    percent(row.recallOfEssential),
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
    'essential',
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
