// A template's answer that the learner has said from memory. The template has asked for the ways, so it has no
// follow-ups.
import type { Turn } from '../interview/interview.ts';
import { wordsOn } from '../interview/said.ts';
import type { Level, Rubric } from '../rubric.ts';
import type { Filling } from '../template/template.ts';
import { pointToSay } from './judged.ts';
import type { JudgedAnswer, JudgedPoint } from './needs.ts';
import { countedPoints } from './score.ts';

export function fromMemoryOf(rubric: Rubric, { answer }: Filling, level: Level, recalled: Turn): JudgedAnswer {
  const points = countedPoints(rubric, level).flatMap((point): JudgedPoint | [] => {
    const way = point.ways.find(({ id }) => id === answer.ways[point.id]);
    if (!way) return [];
    return { ...pointToSay(rubric, point, way), ...wordsOn(rubric, recalled, point), result: 'right', by: 'template' };
  });
  return { text: recalled.text, points };
}
