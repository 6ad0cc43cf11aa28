// How far to read in one evening: a whole lesson, or a part that ends with a section.
import { wholeMinutes } from './minutes.ts';
import type { OpenLesson } from './types.ts';

export type Reading = {
  readonly slug: string;
  readonly from: string | null;
  readonly until: string | null;
  readonly minutes: number;
};

export type Range = {
  /** The best number of minutes. */
  readonly aim: number;
  /** With less, lessons pile up before the interview. */
  readonly pace: number;
  /** With less, the rest does not fit into the coming evenings. */
  readonly minMinutes: number;
  /** Exceeded only if `minMinutes` requires it. */
  readonly maxMinutes: number;
};

type Stop = { readonly lesson: number; readonly sections: number; readonly minutes: number; readonly cost: number };

/** Stopping inside a lesson is as bad as missing the aim by this many minutes; shortly after its start it is worse. */
const brokenOff = 2;
const barelyBegun = 5;
const fewMinutes = 4;

/** Tolerance for rounding errors in sums of minutes. */
const tiny = 1e-6;

export function readFor(lessons: readonly OpenLesson[], range: Range) {
  const stops = stopsOf(lessons, range);
  const enough = stops.filter(({ minutes }) => minutes >= range.minMinutes - tiny);
  const inTime = enough.filter(({ minutes }) => minutes <= range.maxMinutes + tiny);
  const among = inTime.length > 0 ? inTime : enough.slice(0, 1);
  const best = among.reduce<Stop | undefined>((one, two) => (one && one.cost <= two.cost ? one : two), undefined);
  return cut(lessons, best ?? stops.at(-1)!);
}

/** Possible stops in order, from reading nothing to the first that takes more time than there is. */
function stopsOf(lessons: readonly OpenLesson[], { aim, pace, minMinutes, maxMinutes }: Range): readonly Stop[] {
  const costOf = (minutes: number) => Math.abs(minutes - aim) + 2 * Math.max(0, pace - minutes);
  const stops: Stop[] = [{ lesson: 0, sections: 0, minutes: 0, cost: costOf(0) }];
  let minutes = 0;
  for (const [lesson, { sections }] of lessons.entries()) {
    let inside = 0;
    for (const [index, section] of sections.entries()) {
      minutes += section.minutes;
      inside += section.minutes;
      const isEnd = index === sections.length - 1;
      const broken = isEnd ? 0 : inside < fewMinutes ? barelyBegun : brokenOff;
      stops.push({ lesson, sections: index + 1, minutes, cost: costOf(minutes) + broken });
      if (minutes > Math.max(minMinutes, maxMinutes)) return stops;
    }
  }
  return stops;
}

function cut(lessons: readonly OpenLesson[], stop: Stop) {
  if (stop.sections === 0) return { read: [], left: lessons };
  const read = lessons.slice(0, stop.lesson + 1).map((lesson, index): Reading => {
    const count = index === stop.lesson ? stop.sections : lesson.sections.length;
    return {
      slug: lesson.slug,
      from: lesson.sections[0]?.from ?? null,
      until: lesson.sections[count]?.from ?? null,
      minutes: wholeMinutes(lesson.sections.slice(0, count).reduce((sum, { minutes }) => sum + minutes, 0)),
    };
  });
  const last = lessons[stop.lesson]!;
  const rest = last.sections.slice(stop.sections);
  const after = lessons.slice(stop.lesson + 1);
  return { read, left: rest.length > 0 ? [{ ...last, sections: rest }, ...after] : after };
}
