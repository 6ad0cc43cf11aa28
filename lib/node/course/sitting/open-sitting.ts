// The sitting of content/sitting.ts with the course's minutes, and without what a learner has done.
import { core, detours, type PlannedPart, sitting } from '#content/sitting.ts';
import { sittingLengths } from '#lib/plan/settings.ts';
import type { SittingPart } from '#lib/plan/sitting-part.ts';
import { passageKey } from '#lib/plan/types.ts';
import { lessonBySlug, perCourse } from '../lessons.ts';
import { minutesToAnswer } from '../mdx/minutes.ts';
import { needsToPlay, passageAt } from '../path.ts';
import { questionById } from '../practice/questions.ts';
import { questionById as quizById } from '../quiz/bank.ts';

function readingOf({ lesson, sections }: Extract<PlannedPart, { lesson: string }>): SittingPart {
  const passages = lessonBySlug(lesson)!.passages.flatMap(({ anchor, minutes, mark }) => {
    const from = sittingLengths.find((length) =>
      sections[length]?.some((name) => name === anchor || (name === core && mark === 'core')),
    );
    return from ? { anchor, minutes, from, isDetour: detours.includes(passageKey(lesson, anchor)) } : [];
  });
  return { kind: 'lesson', lesson, passages };
}

/** The sections of the points that every level expects. An evening also waits for the core, which a sitting may cut. */
const needsOfAnswer = (id: string): readonly string[] =>
  questionById(id)!.points.flatMap(({ level, section }) => (level === 'mid' ? passageAt(section).key : []));

function partOf(part: PlannedPart): SittingPart {
  if ('lesson' in part) return readingOf(part);
  const { from } = part;
  if ('answer' in part) return { kind: 'answer', from, question: part.answer, needs: needsOfAnswer(part.answer) };
  if ('template' in part)
    return { kind: 'template', from, question: part.template, needs: part.after.map((one) => passageAt(one).key) };
  if ('play' in part) return { kind: part.play, from, needs: part.play === 'break' ? [] : needsToPlay() };
  const questions = part.quiz.map((id) => {
    const { lesson, quiz } = quizById(id)!;
    return { id, minutes: minutesToAnswer(quiz), needs: [passageAt(`${lesson}#${quiz.section}`).key] };
  });
  return { kind: 'quiz', from, questions };
}

const parts = perCourse((): readonly SittingPart[] => sitting.map(partOf));

/** `taught` has the keys of passages, and `known` the ids of the quiz questions whose last answer was right. */
export function openSitting(taught: ReadonlySet<string>, known: ReadonlySet<string>): readonly SittingPart[] {
  const untaught = (keys: readonly string[]): readonly string[] => keys.filter((key) => !taught.has(key));
  return parts().map((part): SittingPart => {
    if (part.kind === 'lesson')
      return { ...part, passages: part.passages.filter(({ anchor }) => !taught.has(passageKey(part.lesson, anchor))) };
    if (part.kind !== 'quiz') return { ...part, needs: untaught(part.needs) };
    const open = part.questions.filter(({ id }) => !known.has(id));
    return { ...part, questions: open.map((one) => ({ ...one, needs: untaught(one.needs) })) };
  });
}
