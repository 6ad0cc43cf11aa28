// The cards among which today's are chosen, and what the choice needs to know about the learner.
import 'server-only';
import { defaultDepth } from '#lib/cards/depth.ts';
import { secondsPerCard } from '#lib/cards/schedule/effort.ts';
import type { Entry, Priorities } from '#lib/cards/schedule/priority.ts';
import type { Day } from '#lib/day.ts';
import { lessonAsking } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { defaultMinutes, type Settings } from '#lib/plan/types.ts';
import { activityOf, type State, statesOf, unstarted, withActivity } from '../cards/card-states.ts';
import { courseDeck } from '../cards/deck.ts';
import { ownShortlist } from '../cards/shortlist.ts';
import { inMs, type Read, reader } from '../reader.ts';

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
    entries: [...own, ...course].map((entry) => withActivity(entry, done, today)),
    learner: { minutes, level, path: pathLessons().map(({ slug }) => slug), wrongAt: wrongAtOf(read, userId) },
    inDeck: course.length + total,
  };
}
