// What the learner can do in an interview. The browser applies a press at once, and the server applies it again to the
// stored attempt.
import { emptyDesign } from '../attack/design.ts';
import { type Gap, gapById, type Hearing, type Rubric } from '../rubric.ts';
import { designOfTurn, designSoFar } from './designs.ts';
import { awaitsProbes, withWay } from './details.ts';
import { isDoubtful, nextGap } from './gaps.ts';
import { type AttackRound, type Interview, probeCountOf, type Subject, type Turn } from './interview.ts';
import { changeId, type MockCode, type ReviewOutcome } from './mock.ts';
import { withPick } from './options.ts';
import { withProbeReply } from './probes.ts';
import { notesIn } from './ways.ts';

/** Only the browser runs the attack, so it reports how that ended. */
type AttackEnd = { readonly isBroken?: boolean | undefined; readonly hasHeld?: boolean | undefined };

export type Press =
  | { readonly kind: 'pick'; readonly id: string; readonly option: number }
  /** No screen sends this, but it can still wait in a browser. */
  | { readonly kind: 'correct'; readonly id: string; readonly said: boolean }
  /** On the design screen: the way that meets the point `id`, and the reply to the current probe. */
  | { readonly kind: 'way'; readonly id: string; readonly way: string }
  | { readonly kind: 'probe'; readonly given: number }
  | { readonly kind: 'next' }
  | ({ readonly kind: 'finish' } & AttackEnd)
  /** A mock goes from its attack to its exercise, which the learner reviews and may pass. */
  | ({ readonly kind: 'open-code' } & AttackEnd)
  | { readonly kind: 'review-code'; readonly outcome: ReviewOutcome }
  | { readonly kind: 'pass-code' }
  | { readonly kind: 'attack'; readonly round: AttackRound };

/** A reply to a follow-up, or to the attack by `threat`. Only the server can hear it. */
export type Speech = { readonly kind: 'say'; readonly text: string; readonly threat: string | null };
export type InterviewMove = Press | Speech;
export type HeardMove = Press | (Speech & { readonly hearing: Hearing });

export type SentMove = { readonly id: string; readonly version: number; readonly move: InterviewMove };
/** `follows` is the id of the move before, so that moves that were made on a refused one are refused too. */
export type AddressedMove = SentMove & {
  readonly questionId: string;
  readonly attemptId: string;
  readonly follows?: string | undefined;
};

export type MoveResult =
  /** `stale`: the move was based on another version, and changed nothing. */
  | { readonly kind: 'saved' | 'stale'; readonly interview: Interview }
  | { readonly kind: 'too-little' | 'no-such-attempt' | 'bad-input' };

/** Older rounds are dropped, so that an attempt cannot grow without limit. */
const maxRounds = 20;

type Change = Partial<Interview> | null;

/** An answer that can meet the bar starts at the design screen. */
export function opened(rubric: Rubric, interview: Interview): Interview {
  return !interview.mock && awaitsProbes(rubric, interview) ? { ...interview, stage: 'design' } : interview;
}

/** Null if the move does not fit the stage. */
export function advance(subject: Subject, interview: Interview, move: HeardMove): Interview | null {
  const change = changeBy(subject, interview, move);
  return change && { ...interview, ...change, version: interview.version + 1 };
}

function changeBy(subject: Subject, interview: Interview, move: HeardMove): Change {
  switch (move.kind) {
    case 'pick': {
      if (interview.stage === 'change') return move.id === changeId ? pickDesign(interview, move.option) : null;
      const gap = gapById(subject.rubric, move.id);
      return gap ? pick(subject, interview, gap, move.option) : null;
    }
    case 'correct':
      return gapById(subject.rubric, move.id) ? correct(interview, move.id, move.said) : null;
    case 'way': {
      const answer = interview.stage === 'design' && withWay(subject.rubric, interview, move.id, move.way);
      return answer ? { answer } : null;
    }
    case 'probe':
      return interview.stage === 'design' ? replyToProbe(subject, interview, move.given) : null;
    case 'say':
      return say(subject, interview, { text: move.text, hearing: move.hearing, corrections: {} }, move.threat);
    case 'attack':
      return interview.stage === 'attack' ? withRound(interview, move.round) : null;
    case 'next':
      return next(subject, interview);
    case 'finish':
      return { stage: 'end', ...afterAttack(interview, move) };
    case 'open-code':
      return interview.stage === 'attack' && interview.mock?.code
        ? { stage: 'code', ...afterAttack(interview, move) }
        : null;
    case 'review-code':
      return interview.mock?.code?.outcome ? null : withCode(interview, { outcome: move.outcome });
    case 'pass-code':
      return interview.mock?.code?.isPassed ? null : withCode(interview, { isPassed: true });
  }
}

function afterAttack(interview: Interview, { isBroken, hasHeld }: AttackEnd): Change {
  return { ...(isBroken && { isBroken: true }), ...(hasHeld && held(interview)) };
}

function withCode({ stage, mock }: Interview, news: Partial<MockCode>): Change {
  return stage === 'code' && mock?.code ? { mock: { ...mock, code: { ...mock.code, ...news } } } : null;
}

function held({ stage, mock }: Interview): Change {
  return mock && stage === 'attack' ? { mock: { ...mock, hasHeld: true } } : null;
}

function pickDesign({ mock }: Interview, option: number): Change {
  const isOpen = mock && mock.picked === undefined && option < mock.change.options.length;
  return isOpen ? { mock: { ...mock, picked: option } } : null;
}

function pick({ rubric }: Subject, interview: Interview, gap: Gap, option: number): Change {
  const last = interview.followUps.at(-1);
  // The end shows the strong answer, and the template stays at the attack.
  if (interview.stage === 'findings' || interview.stage === 'attack') {
    if (gap.id in (interview.answer.ways ?? {})) return null;
    const answer = withPick(interview.answer, gap, option, false);
    return answer && { answer };
  }
  const isAsked =
    interview.stage === 'reply' && last?.reply && last.gap === gap.id && isDoubtful(rubric, last.reply, gap);
  const reply = isAsked && withPick(last.reply, gap, option, true);
  return reply ? withReply(interview, reply) : null;
}

function correct(interview: Interview, id: string, said: boolean): Change {
  const corrected = (turn: Turn): Turn => ({ ...turn, corrections: { ...turn.corrections, [id]: said } });
  const { stage, answer, followUps } = interview;
  if (stage === 'findings' || stage === 'end') return { answer: corrected(answer) };
  const reply = followUps.at(-1)?.reply;
  return stage === 'reply' && reply ? withReply(interview, corrected(reply)) : null;
}

export const awaitsSpeech = ({ stage }: Interview): boolean => stage === 'follow-up' || stage === 'attack';

function say(subject: Subject, interview: Interview, turn: Turn, threat: string | null): Change {
  if (!awaitsSpeech(interview)) return null;
  if (interview.stage === 'follow-up') return withReply(interview, turn);
  const last = interview.rounds.at(-1);
  const before = last?.source === 'unread' ? null : last?.design;
  const design = designOfTurn(subject, turn, before) ?? before;
  return withRound(interview, {
    source: design ? 'mended' : 'unread',
    design: design ?? emptyDesign,
    text: turn.text,
    threat,
  });
}

function next(subject: Subject, interview: Interview): Change {
  const { stage, followUps } = interview;
  if (stage === 'follow-up') return { stage: 'reply' };
  if (stage === 'attack' || stage === 'code' || stage === 'end') return null;
  if (stage === 'design') return toAttack(subject, interview);
  const gap = stage !== 'change' && nextGap(subject.rubric, interview);
  if (gap) return { stage: 'follow-up', followUps: [...followUps, { gap: gap.id, reply: null }] };
  if (interview.mock && stage !== 'change') return { stage: 'change' };
  return awaitsProbes(subject.rubric, interview) ? { stage: 'design' } : toAttack(subject, interview);
}

/** After the last probe, the findings say what went wrong. A design without a fault goes straight to the attack. */
function replyToProbe(subject: Subject, interview: Interview, given: number): Change {
  const answer = withProbeReply(subject.rubric, interview, given);
  if (!answer) return null;
  const after = { ...interview, answer };
  if (answer.probes?.length !== probeCountOf(answer)) return { answer };
  const goesOn = after.mock || (notesIn(subject.rubric, after).length === 0 && designSoFar(subject, after));
  return { answer, ...(goesOn ? toAttack(subject, after) : { stage: 'findings' }) };
}

function toAttack(subject: Subject, interview: Interview): Change {
  const design = designSoFar(subject, interview);
  return withRound(interview, {
    source: design ? 'heard' : 'unread',
    design: design ?? emptyDesign,
    text: '',
    threat: null,
  });
}

function withReply({ followUps }: Interview, reply: Turn): Change {
  return { stage: 'reply', followUps: followUps.map((one) => (one === followUps.at(-1) ? { ...one, reply } : one)) };
}

function withRound({ rounds }: Interview, round: AttackRound): Change {
  return { stage: 'attack', rounds: [...rounds, round].slice(-maxRounds) };
}
