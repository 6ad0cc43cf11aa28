// Names a step by what it asks for, so that the name means the same after the plan has changed. Browsers store these
// names, so their form is permanent: `answer:booking`, `lesson:sql:check-yourself,intro`, `sheet+1`.
import 'server-only';
import { createHash } from 'node:crypto';
import type { Step } from '#lib/plan/types.ts';

function partsOf(step: Step): readonly string[] {
  switch (step.kind) {
    case 'cards':
      return [createHash('sha256').update(step.cards.toSorted().join()).digest('hex').slice(0, 12)];
    case 'lesson':
      return [step.slug, step.passages.toSorted().join()];
    case 'answer':
    case 'template':
      return [step.question];
    case 'puzzle':
      return [step.puzzle];
    case 'exercise':
      return [step.exercise];
    default:
      return [];
  }
}

/** A task that comes again in one evening is numbered. That number is stable, since ended steps always stay. */
export function tasksOf(steps: readonly Step[]): readonly string[] {
  const tasks = steps.map((step) => [step.kind, ...partsOf(step)].join(':'));
  return tasks.map((task, at) => {
    const earlier = tasks.slice(0, at).filter((one) => one === task).length;
    return earlier > 0 ? `${task}+${earlier}` : task;
  });
}

export function parseTask(task: string): {
  readonly kind: string;
  readonly id: string;
  readonly anchors: readonly string[];
} {
  const [kind = '', id = '', anchors = ''] = task.replace(/\+\d+$/, '').split(':');
  return { kind, id, anchors: anchors.split(',') };
}
