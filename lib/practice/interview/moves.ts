// What the learner can do in an interview. The browser applies a press at once, and the server applies it again to the
// stored attempt.
import type { Hearing, Level, Rubric } from '../rubric.ts';
import { type FactPress, withFactClaim } from './fact-claims.ts';
import { faultsOf, findingsOf, isOpen, isSurelyHeard, mayLackLock, sentencesOn } from './findings.ts';
import {
  type CheckResult,
  type Interview,
  isFormer,
  latestAnswerOf,
  type ModelReading,
  ownDesignGap,
  type Turn,
  turnOf,
} from './interview.ts';
import { firstReadingOf, isRewritten, ownSentences } from './own-words.ts';
import { withReading } from './readings.ts';
import { withChecksKept } from './repair.ts';
import { whatIfsOf } from './what-ifs.ts';

/** `sentence` claims a point that was not heard, by its place in `ownSentences`. */
type CheckPress = {
  readonly kind: 'check';
  readonly id: string;
  readonly result: CheckResult;
  readonly sentence?: number | undefined;
  readonly seenFlaw?: string | undefined;
};

/** The learner explains why the fault `id` in their kept answer was misread. */
type ObjectionPress = { readonly kind: 'object'; readonly id: string; readonly text: string };

/** `next` skips a question, `keep` ends without a repair, and `resume` goes on with a former attempt. */
export type Press =
  | CheckPress
  | ObjectionPress
  | FactPress
  /** `isRead`: the browser had the first reading, so it shows the question that this proposes. */
  | { readonly kind: 'next'; readonly isRead?: true | undefined }
  | { readonly kind: 'keep' }
  | { readonly kind: 'resume' };

/** A reply, the repaired answer, or what the learner's chat has replied. Only the server can read it. */
export type Speech = { readonly kind: 'say' | 'repair' | 'paste'; readonly text: string };

export type InterviewMove = Press | Speech;
export type HeardMove =
  | Press
  | { readonly kind: 'say' | 'repair'; readonly text: string; readonly hearing: Hearing }
  | { readonly kind: 'paste'; readonly reading: ModelReading };

export type AddressedMove = {
  readonly questionId: string;
  readonly attemptId: string;
  readonly id: string;
  readonly version: number;
  /** The id of the move before, so that moves that were made on a refused one are refused too. */
  readonly follows?: string | undefined;
  readonly move: InterviewMove;
};

export type MoveResult =
  /** `stale`: the move was based on another version, and changed nothing. */
  | { readonly kind: 'saved' | 'stale'; readonly interview: Interview }
  /** `text` says what is wrong with a pasted reply. */
  | { readonly kind: 'unusable'; readonly text: string }
  | { readonly kind: 'too-little' | 'no-such-attempt' | 'bad-input' };

export const isSpeech = (move: { readonly kind: string }): move is Speech =>
  ['say', 'repair', 'paste'].includes(move.kind);

export const awaits = ({ stage }: Interview, kind: Speech['kind']): boolean =>
  kind === 'repair' ? stage === 'repair' || stage === 'end' : (stage === 'follow-up') === (kind === 'say');

export function beginInterview(
  rubric: Rubric,
  answer: Turn,
  level: Level,
  rest: Pick<Interview, 'untaught' | 'mock'> = {},
): Interview {
  const empty = { format: 2, version: 0, stage: 'follow-up', followUps: [], rounds: [], cards: null } as const;
  return askNext(rubric, { ...empty, level, answer, ...rest });
}

/** Null if the move does not fit the stage. */
export function advance(rubric: Rubric, interview: Interview, move: HeardMove): Interview | null {
  const after = isFormer(interview) === (move.kind === 'resume') && applyMove(rubric, interview, move);
  return after ? { ...after, version: interview.version + 1 } : null;
}

/**
 * A reading by the site's model can arrive at any time. It is no move: it opens no point and keeps the version, so the
 * moves that a browser has made without it still apply.
 */
export function receiveReading(rubric: Rubric, interview: Interview, reading: ModelReading): Interview {
  const earlier = interview.readings?.find(({ answerId }) => answerId === reading.answerId);
  if (earlier && (!earlier.failure || reading.failure)) return interview;
  const read = withReading(interview, reading);
  return interview.stage === 'findings' ? withStage(rubric, read) : read;
}

function applyMove(rubric: Rubric, interview: Interview, move: HeardMove): Interview | null {
  const { stage, followUps } = interview;
  switch (move.kind) {
    case 'say':
    case 'repair': {
      if (!awaits(interview, move.kind)) return null;
      const turn = turnOf(move.text, move.hearing);
      return move.kind === 'say'
        ? askNext(rubric, withReply(interview, turn), true)
        : withRepair(rubric, interview, turn);
    }
    case 'paste':
      return awaits(interview, 'paste') ? withStage(rubric, withReading(interview, move.reading)) : null;
    case 'next':
      return stage === 'follow-up' ? askNext(rubric, interview, move.isRead) : null;
    case 'check':
      return stage === 'follow-up' ? null : withCheck(rubric, interview, move);
    case 'claim-fact':
      return withFactClaim(interview, move);
    case 'object':
      return withObjection(rubric, interview, move);
    case 'keep': {
      const { text, hearing } = latestAnswerOf(interview);
      return awaits(interview, 'repair') ? withRepair(rubric, interview, turnOf(text, hearing)) : null;
    }
    case 'resume':
      return stage === 'end'
        ? null
        : askNext(rubric, { ...interview, format: 2, followUps: followUps.filter(({ reply }) => reply) });
  }
}

export function withReply(interview: Interview, reply: Turn): Interview {
  const { followUps } = interview;
  return { ...interview, followUps: followUps.map((one) => (one === followUps.at(-1) ? { ...one, reply } : one)) };
}

function askNext(rubric: Rubric, interview: Interview, takesProposal = false): Interview {
  const { followUps } = interview;
  const whatIfs = whatIfsOf(rubric, interview);
  const next = whatIfs.findLast(({ gap }, at) => at <= followUps.length && !followUps.some((one) => one.gap === gap));
  if (!next || followUps.length >= whatIfs.length) return withStage(rubric, interview);
  const proposed = takesProposal && firstReadingOf(interview)?.whatIf;
  const asked = { gap: proposed ? ownDesignGap : next.gap, question: proposed || next.question, reply: null };
  return { ...interview, stage: 'follow-up', followUps: [...followUps, asked] };
}

function withStage(rubric: Rubric, interview: Interview): Interview {
  if (findingsOf(rubric, interview).some(isOpen)) return { ...interview, stage: 'findings' };
  return { ...interview, stage: interview.repair ? 'end' : 'repair' };
}

function withRepair(rubric: Rubric, interview: Interview, turn: Turn): Interview {
  // New words can have another fault under the same name.
  const objections = turn.text === interview.repair?.text && interview.repair.objections;
  return withStage(rubric, {
    ...interview,
    repair: withChecksKept(rubric, interview, { ...turn, ...(objections && { objections }) }),
  });
}

function withObjection(rubric: Rubric, interview: Interview, { id, text }: ObjectionPress): Interview | null {
  const { repair } = interview;
  if (!repair || text.trim() === '' || !faultsOf(rubric, interview).some(({ gap }) => gap === id)) return null;
  return withStage(rubric, { ...interview, repair: { ...repair, objections: { ...repair.objections, [id]: text } } });
}

function withCheck(
  rubric: Rubric,
  interview: Interview,
  { id, result, sentence, seenFlaw }: CheckPress,
): Interview | null {
  const latest = latestAnswerOf(interview);
  const { point, state } = findingsOf(rubric, interview).find((one) => one.point.id === id) ?? {};
  if (!point || state === 'wrong' || (result === 'no-lock' && !mayLackLock(latest, point))) return null;
  const sentences = ownSentences(interview);
  const claimed = sentences.filter((_, at) => at === sentence);
  // The kept answer needs a reply only for a point that it lacks.
  const heard = sentencesOn(rubric, interview, point, sentences).filter(
    ({ turn }) => turn === latest || !isSurelyHeard(latest, point),
  );
  const words = (claimed.length > 0 ? claimed : heard).map(({ text }) => text.trim());
  if (result === 'yes' && words.length === 0) return null;
  const checked = (turn: Turn): Turn => ({
    ...turn,
    checks: { ...turn.checks, [id]: { result, words, ...(seenFlaw !== undefined && { seenFlaw }) } },
  });
  const { answer, repair } = interview;
  // While the words are the same, changing a check corrects a slip, which must not count against the first answer.
  return withStage(rubric, {
    ...interview,
    answer: isRewritten(interview) ? answer : checked(answer),
    ...(repair && { repair: checked(repair) }),
  });
}
