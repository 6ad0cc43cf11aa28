// The parts of the course. The number in a lesson's file name decides to which part it belongs.

export type CoursePartId = 'why' | 'how' | 'fails' | 'interview';
type Part = { readonly id: CoursePartId; readonly title: string; readonly firstLesson: number };

export const parts: readonly Part[] = [
  { id: 'why', title: 'Foundations', firstLesson: 0 },
  { id: 'how', title: 'Locks in real systems', firstLesson: 100 },
  { id: 'fails', title: 'How locks fail', firstLesson: 300 },
  { id: 'interview', title: 'Design your own', firstLesson: 400 },
];

export function partOf(lessonNumber: number): CoursePartId {
  return parts.findLast(({ firstLesson }) => firstLesson <= lessonNumber)?.id ?? 'why';
}
