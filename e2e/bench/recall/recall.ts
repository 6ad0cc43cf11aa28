// `npm run bench -- --recall`: how much of a deck a learner recalls on the morning of the interview, for different ways
// to choose each evening's cards.
import { learn, type Task } from './learner.ts';
import { ways } from './ways.ts';

type RecallRow = Task & {
  readonly way: string;
  /** The mean share of the deck that is recalled. */
  readonly recall: number;
  /** Mean minutes spent until the interview. */
  readonly spent: number;
};

const tasks: readonly Task[] = [
  { days: 7, cards: 120, minutes: 20 },
  { days: 21, cards: 120, minutes: 8 },
  { days: 21, cards: 330, minutes: 20 },
  { days: 60, cards: 330, minutes: 8 },
];

/** All ways have the same learners, who miss the same evenings. */
export function benchOfRecall(learners: number): readonly RecallRow[] {
  return tasks.flatMap((task) =>
    ways.map((way) => {
      const results = Array.from({ length: learners }, (_, seed) => learn(way, task, seed + 1));
      const mean = (of: (result: (typeof results)[number]) => number) =>
        results.reduce((sum, result) => sum + of(result), 0) / learners;
      return { ...task, way: way.title, recall: mean(({ recall }) => recall), spent: mean(({ minutes }) => minutes) };
    }),
  );
}

export function recallTable(rows: readonly RecallRow[], learners: number): string {
  const titles = Math.max(...ways.map(({ title }) => title.length));
  const blocks = tasks.map((task) => {
    const lines = rows
      .filter((row) => row.days === task.days && row.cards === task.cards)
      .map(({ way, recall, spent }) => {
        const share = `${(100 * recall).toFixed(1)} %`.padStart(7);
        return `  ${way.padEnd(titles)}  ${share}  ${spent.toFixed(0).padStart(4)} min`;
      });
    return [`${task.days} days, ${task.cards} cards, at most ${task.minutes} min an evening`, ...lines].join('\n');
  });
  const head = `Recalled on the morning of the interview, and minutes spent; mean of ${learners} simulated learners`;
  return [head, ...blocks].join('\n\n');
}
