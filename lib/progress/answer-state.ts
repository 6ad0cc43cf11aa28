// Where a learner stands with a question, as a mark and in words. Practice and Progress say it alike, and as the
// verdict did.
import type { Answer, AnswerNeed } from './readiness.ts';

/** `next` follows `word` after a colon. */
export type AnswerStanding = {
  readonly mark: 'right' | 'half' | 'fix' | 'none';
  readonly word: string;
  readonly next?: string;
};

const answerAgain = 'answer again, without looking';
const needsFix = { mark: 'fix', word: 'Needs a fix' } as const;
const needsMore = { mark: 'fix', word: 'Something to add' } as const;
const notReady = { mark: 'none', word: 'Not ready yet' } as const;
const notJudged = { mark: 'none', word: 'Not fully judged' } as const;
const nearlyReady = { mark: 'half', word: 'Nearly ready', next: 'say it once more' } as const;
const notFinished = { mark: 'none', word: 'Not finished', next: 'go on where you stopped' } as const;

const standings: Readonly<Record<AnswerNeed, AnswerStanding>> = {
  'later-day': nearlyReady,
  mended: nearlyReady,
  flaw: { ...needsFix, next: answerAgain },
  'put-right': { ...notReady, next: answerAgain },
  'left-out': { ...notReady, next: answerAgain },
  open: notFinished,
  aloud: { mark: 'half', word: 'Said aloud', next: 'type or dictate it next time' },
  unconfirmed: { ...notFinished, next: 'confirm what you said' },
  unasked: { mark: 'half', word: 'A good start', next: 'read on, then answer again' },
  'another-way': { ...notJudged, next: 'get a second opinion' },
  unread: { ...notJudged, next: 'answer again, and get a second opinion' },
  unproven: { ...notReady, next: 'answer again, and spell out the part that you disputed' },
  former: { ...notReady, next: answerAgain },
};

export function standingOf({ state, last, isToday, unfinished, hasFilledTemplate }: Answer): AnswerStanding {
  if (state === 'ready') return { mark: 'right', word: 'Ready' };
  if (!last && hasFilledTemplate)
    return {
      mark: 'half',
      word: 'Template done',
      next: unfinished ? 'finish the answer that you began' : 'now answer in your own words',
    };
  if (!last) return notFinished;
  if (last.gap) return { ...(last.hasFlaw || last.gap.flaw ? needsFix : needsMore), next: last.gap.topic };
  const standing = standings[last.need];
  return standing === nearlyReady && isToday ? { ...standing, next: 'say it again tomorrow' } : standing;
}
