// The cards among which today's are chosen, and what the choice needs to know about the learner.
import 'server-only';
import { lessonAsking } from '#lib/node/content/lessons.ts';
import { pathLessons } from '#lib/node/content/path.ts';
import type { Day } from '#lib/study/day.ts';
import { defaultDepth } from '#lib/study/depth.ts';
import { secondsPerCard } from '#lib/study/effort.ts';
import { defaultMinutes, type Settings } from '#lib/study/plan/types.ts';
import type { Entry, Priorities } from '#lib/study/priority.ts';
import { activityOf, asOf, type State, statesOf, unstarted, withActivity } from './card-states.ts';
import { courseDeck } from './deck.ts';
import { ownShortlist } from './own/shortlist.ts';
import { inMs, type Read, reader } from './reader.ts';

export type Candidate = Entry & State;

export type Candidates = {
  readonly entries: readonly Candidate[];
  readonly learner: Priorities & { readonly minutes: number };
  /** All cards of the deck, those set aside too. */
  readonly inDeck: number;
};

const certainAndWrong = `SELECT demoId, question, ${inMs('at')} FROM Prediction
  WHERE userId = :userId AND sureness = 3 AND NOT correct ORDER BY at`;

function wrongAtOf(read: Read, userId: string): Priorities['wrongAt'] {
  return Object.fromEntries(
    read<[string, string, number]>(certainAndWrong, { userId }).flatMap(([demoId, question, at]) => {
      const lesson = lessonAsking(demoId, question);
      return lesson ? [[lesson.slug, at]] : [];
    }),
  );
}

/** `planned` cards are included even if their lesson is still unread. */
export async function candidatesOf(
  userId: string,
  today: Day,
  settings: Settings | null,
  planned: readonly string[] = [],
): Promise<Candidates> {
  const read = await reader();
  const { minutes = defaultMinutes, level = defaultDepth } = settings ?? {};
  const done = activityOf(read, userId, today);
  const course = courseDeck(read, userId, planned);
  const most = Math.ceil((minutes * 60) / secondsPerCard);
  const { ids, total } = ownShortlist(read, userId, today, { most, wanted: [...planned, ...done.keys()] });
  const states = statesOf(read, userId, ids);
  const own = ids.map(
    (id): Candidate => ({ card: { id, lesson: '', depth: 'mid' }, ...(states.get(id) ?? unstarted) }),
  );
  return {
    entries: [...own, ...course].map((entry) => withActivity(asOf(entry, today), done, today)),
    learner: { minutes, level, path: pathLessons().map(({ slug }) => slug), wrongAt: wrongAtOf(read, userId) },
    inDeck: course.length + total,
  };
}
