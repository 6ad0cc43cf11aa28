// What a verdict shows for each point, with the gaps first. Plain JSON, so the server can also make it.
import type { Miss } from '#lib/cards/miss.ts';
import { cluesOf } from '../interview/designs.ts';
import { findingsOf, type PointFinding } from '../interview/findings.ts';
import { type Interview, isSaidAloud, latestAnswerOf, repliesOf, type SeenFinding } from '../interview/interview.ts';
import { picksOn } from '../interview/picks.ts';
import type { PointWords } from '../interview/said.ts';
import type { Point, Rubric, Way } from '../rubric.ts';
import { rightSentenceOf, type WholeAnswer } from '../template/whole-answer.ts';
import { type AnswerGap, answerGapsOf, isSerious } from './gaps.ts';

/** What a rule or a language model holds against the words. `miss` can make a card of it. */
export type RowObjection = {
  readonly by: string;
  readonly text: string;
  readonly seen: SeenFinding;
  readonly isDismissed: boolean;
  readonly miss?: Pick<Miss, 'kind' | 'id'> & { readonly label: string };
};

export type VerdictRow = Pick<Point, 'id' | 'label' | 'detail' | 'section'> & {
  readonly isGap: boolean;
  /** If not, the learner's own way may be right too. */
  readonly isJudged: boolean;
  /** How the point was judged, in a word or two. */
  readonly result: string;
  /** Null if they were not heard. Absent if there are none to hear. */
  readonly words?: PointWords | null;
  /** The learner has replied since, perhaps with what `words` lack. */
  readonly hasLaterWords?: true;
  readonly flawedWay?: Pick<Way, 'says' | 'flaw'>;
  readonly objections: readonly RowObjection[];
  readonly notes: readonly string[];
  /** The sentence to say next time. */
  readonly mend?: string;
};

export type ShownVerdict = { readonly heading: string; readonly basis: string; readonly rows: readonly VerdictRow[] };

const results: Readonly<Record<PointFinding['state'], string>> = {
  right: 'Right choice',
  flawed: 'Flawed',
  missing: 'Left out',
  other: 'Not judged',
  'no-lock': 'No lock',
  open: 'Not judged',
};

function resultOf({ state, isRead, isKnown }: PointFinding, gap: AnswerGap | undefined): string {
  if (gap?.kind === 'earlier') return `${results[state]} at first`;
  if (state === 'right' && isKnown) return 'Not asked again';
  return state === 'right' && isRead ? 'Right' : results[state];
}

function objectionsTo({ point, pick, faults, flaw, omission }: PointFinding): readonly RowObjection[] {
  const ofRules = faults.map(({ gap, label, correction, seen, isDismissed }): RowObjection => {
    const text = label === pick?.way?.flaw ? 'the same flaw.' : `${label} ${correction}`;
    const miss = { kind: gap === point.id ? 'point' : 'follow-up', id: gap, label } as const;
    return { by: 'Found by the site:', text, seen, isDismissed, miss };
  });
  const ofModel = flaw && {
    by: `${flaw.isSure ? 'Found' : 'Suspected'} by ${flaw.reader}:`,
    text: flaw.breakingCase,
    seen: flaw.seen,
    isDismissed: flaw.isDismissed,
  };
  const lacking = omission && { by: 'Not found in your words.', text: point.case, ...omission };
  return [...ofRules, ofModel ?? [], lacking ?? []].flat();
}

function notesOn(
  interview: Interview,
  { point, state, pick, read, isRead, omission }: PointFinding,
): readonly string[] {
  const isChanged = !isRead && picksOn(interview, point).at(-1)?.result !== pick?.result;
  return [
    isChanged && 'Your earlier pick still counts, because you had seen its result.',
    state === 'missing' && !omission && `Without it: ${point.case}`,
    read?.engineCase,
  ].filter((note) => typeof note === 'string');
}

export function verdictRowsOf(
  rubric: Rubric,
  interview: Interview,
  answers: readonly WholeAnswer[],
  findings: readonly PointFinding[] = findingsOf(rubric, interview),
): readonly VerdictRow[] {
  const gaps = answerGapsOf(rubric, interview, findings);
  const clues = cluesOf(rubric, interview);
  const hasText = !isSaidAloud(latestAnswerOf(interview));
  const hasLaterWords = interview.repairs.length === 0 && !repliesOf(interview).every(isSaidAloud);
  return [...new Set([...gaps.map(({ finding }) => finding), ...findings])].map((finding) => {
    const { point, state, pick, words } = finding;
    const { id, label, detail, section } = point;
    const gap = gaps.find((one) => one.finding === finding);
    return {
      id,
      label,
      detail,
      section,
      isGap: gap !== undefined && isSerious(gap),
      isJudged: state !== 'other' && state !== 'open',
      result: resultOf(finding, gap),
      ...(hasText && state !== 'no-lock' && { words: words ?? null }),
      ...(hasLaterWords && { hasLaterWords }),
      ...(pick?.way?.flaw && { flawedWay: { says: pick.way.says, flaw: pick.way.flaw } }),
      objections: objectionsTo(finding),
      notes: notesOn(interview, finding),
      ...((gap || state === 'other') && { mend: rightSentenceOf(answers, point, clues) }),
    };
  });
}
