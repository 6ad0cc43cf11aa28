// What a page gives to a review.
import type { LocalDay } from '#lib/day.ts';
import type { Backing } from '../backing.ts';
import type { Faces } from '../card-face.ts';
import type { Notes } from '../note.ts';
import type { Planned } from '../schedule/review.ts';
import type { Weights } from '../schedule/schedule.ts';
import type { ChosenStudy, Study } from './pick-study.ts';
import type { StudyCard } from './session-state.ts';

export type SessionProps = Pick<Study, 'trouble' | 'hasEssentials'> & {
  /** The `key` of its study. */
  readonly round?: string;
  readonly viewerId: string;
  readonly cards: readonly StudyCard[];
  /** Null in a review of the due cards. */
  readonly chosen: ChosenStudy | null;
  readonly lessonTitles: Readonly<Record<string, string>>;
  /** The backing of each card, by the id of the card. */
  readonly backings: Readonly<Record<string, Backing>>;
  /** For cards whose numbers change: what they ask each time. */
  readonly faces: Faces;
  readonly weights?: Weights;
  readonly notes?: Notes;
  /** For leeches: the paragraph that explains each. */
  readonly paragraphs?: Readonly<Record<string, string>>;
  /** Over how many coming evenings a backlog is shared out; 0 without one. */
  readonly sharedOver?: number;
  /** The ids of the cards to offer at the end; null if there are none. */
  readonly more?: readonly string[] | null;
  /** Present in the review of a plan, which asks each card once. */
  readonly planned?: Planned | undefined;
  /** The date of the plan's interview. */
  readonly interview?: string | undefined;
  readonly nextDue: number | null;
  /** When the server rendered this page. */
  readonly now: number;
  readonly today: LocalDay;
};

/** Released pages read `kind` and `week`. */
export type ReviewData = { readonly kind: 'cards'; readonly week: unknown } & SessionProps & Pick<Study, 'key'>;
