// Saves the moves of a former attempt that still waited in a browser. No screen sends them.
import { emptyDesign } from '../attack/design.ts';
import { closersOf, type Gap, gapById, isAbove, isMistake, levels, type Rubric } from '../rubric.ts';
import { type FactPress, withFactClaim } from './fact-claims.ts';
import { checkedStageOf } from './former-checks.ts';
import { type AttackRound, type CheckResult, maxFollowUps } from './former-format.ts';
import { formerGapsOf, hadLock, probeCountOf } from './former-verdict.ts';
import {
  type Interview,
  latestAnswerOf,
  type MoveStamp,
  openWhatIfOf,
  ownDesignGap,
  repliesOf,
  saidIn,
  type Turn,
  turnOf,
} from './interview.ts';
import type { ReviewOutcome } from './mock.ts';
import type { HeardMove } from './moves.ts';
import { answerIdOf, firstReadingOf, isRewritten, ownSentences } from './own-words.ts';
import { withReading } from './readings.ts';
import { whatIfsOf } from './what-ifs.ts';

type CheckPress = {
  readonly kind: 'check';
  readonly id: string;
  readonly result: CheckResult;
  readonly sentence?: number | undefined;
  readonly seenFlaw?: string | undefined;
};

export type FormerPress =
  | CheckPress
  | FactPress
  | { readonly kind: 'object'; readonly id: string; readonly text: string }
  | { readonly kind: 'keep' | 'resume' }
  | { readonly kind: 'pick'; readonly id: string; readonly option: number }
  | { readonly kind: 'correct'; readonly id: string; readonly said: boolean }
  | { readonly kind: 'way'; readonly id: string; readonly way: string }
  | { readonly kind: 'probe'; readonly given: number }
  | {
      readonly kind: 'finish' | 'open-code';
      readonly isBroken?: boolean | undefined;
      readonly hasHeld?: boolean | undefined;
    }
  | { readonly kind: 'review-code'; readonly outcome: ReviewOutcome }
  | { readonly kind: 'pass-code' }
  | { readonly kind: 'attack'; readonly round: AttackRound };

type Move = (FormerPress | HeardMove) & { readonly threat?: string | null };
type Change = Partial<Interview> | null;

/** Older rounds are dropped, so that an attempt cannot grow without limit. */
const maxRounds = 20;

/** Null if the move does not fit. */
export function advanceFormer(rubric: Rubric, interview: Interview, move: Move, stamp: MoveStamp): Interview | null {
  const change = (interview.formerFormat === 1 ? inFirstFormat : inSecondFormat)(rubric, interview, move, stamp);
  return change && { ...interview, ...change };
}

/** Null if no question is open. */
function withReply(interview: Interview, turn: Turn | null, stamp: MoveStamp): Interview | null {
  const to = openWhatIfOf(interview);
  return to ? { ...interview, replies: [...interview.replies, { ...stamp, to, turn }] } : null;
}

function inFirstFormat(rubric: Rubric, interview: Interview, move: Move, stamp: MoveStamp): Change {
  const { stage, answer, rounds, mock } = interview;
  const withRound = (round: AttackRound): Change =>
    stage === 'end' ? null : { stage: 'attack', rounds: [...rounds, round].slice(-maxRounds) };
  switch (move.kind) {
    case 'pick':
    case 'correct':
      return pick(rubric, interview, move);
    case 'way':
      return pickWay(rubric, interview, move.id, move.way);
    case 'probe': {
      const probes = [...(answer.probes ?? []), { given: move.given }];
      return probes.length > probeCountOf(answer) ? null : { answer: { ...answer, probes } };
    }
    case 'say': {
      const { text, hearing, threat = null } = move;
      if (stage === 'follow-up') return { ...withReply(interview, turnOf(text, hearing), stamp), stage: 'reply' };
      return withRound({ source: 'mended', design: rounds.at(-1)?.design ?? emptyDesign, text, threat });
    }
    case 'attack':
      return withRound(move.round);
    case 'next':
      return stage === 'follow-up' ? { ...withReply(interview, null, stamp), stage: 'reply' } : next(rubric, interview);
    case 'resume': {
      const replies = interview.replies.filter(({ turn }) => turn);
      const whatIfs = replies.map(({ to }) => to);
      return stage === 'end' ? null : askNext(rubric, { ...interview, formerFormat: 2, whatIfs, replies });
    }
    case 'finish':
    case 'open-code':
      return {
        stage: move.kind === 'finish' ? 'end' : 'code',
        ...(move.isBroken && { isBroken: true }),
        ...(move.hasHeld && mock && { mock: { ...mock, hasHeld: true } }),
      };
    case 'review-code':
      return mock?.code ? { mock: { ...mock, code: { outcome: move.outcome, ...mock.code } } } : null;
    case 'pass-code':
      return mock?.code ? { mock: { ...mock, code: { ...mock.code, isPassed: true } } } : null;
    default:
      return null;
  }
}

const corrected = (turn: Turn, id: string, said: boolean): Turn => ({
  ...turn,
  corrections: { ...turn.corrections, [id]: said },
});

function pick(rubric: Rubric, interview: Interview, move: FormerPress & { kind: 'pick' | 'correct' }): Change {
  const { stage, answer, replies, mock } = interview;
  if (move.kind === 'pick' && move.id === 'change')
    return mock?.change.options[move.option] ? { mock: { picked: move.option, ...mock } } : null;
  const gap = gapById(rubric, move.id);
  if (!gap) return null;
  const reply = stage === 'reply' && replies.at(-1)?.turn;
  const turn = reply || answer;
  const withTurn = (changed: Turn): Change =>
    reply ? { replies: replies.with(-1, { ...replies.at(-1)!, turn: changed }) } : { answer: changed };
  if (move.kind === 'correct') return withTurn(corrected(turn, gap.id, move.said));
  const isRight = move.option === 0;
  const [id, said] = reply ? [closersOf(gap)[0]!, isRight] : [gap.id, isMistake(gap) !== isRight];
  return withTurn({ ...corrected(turn, id, said), picks: { ...turn.picks, [gap.id]: move.option } });
}

function pickWay(rubric: Rubric, interview: Interview, id: string, wayId: string): Change {
  const { answer } = interview;
  const heard = [answer, ...repliesOf(interview)].flatMap(({ hearing }) => hearing.ways ?? []);
  const listed = rubric.points.find((point) => point.id === id)?.ways ?? [];
  const way = [...heard.filter(({ point }) => point === id), ...listed].findLast((one) => one.id === wayId);
  if (!way) return null;
  const isFromReply = repliesOf(interview).some((reply) => saidIn(rubric, reply).points.includes(id));
  return {
    answer: { ...(isFromReply ? answer : corrected(answer, id, !way.flaw)), ways: { ...answer.ways, [id]: wayId } },
  };
}

/** The follow-up that the browser showed, so that a waiting reply stands under its own question. */
function nextGap(rubric: Rubric, interview: Interview): Gap | undefined {
  const { whatIfs, answer, level, seed, mock, untaught = [] } = interview;
  if (whatIfs.length >= maxFollowUps || answer.probes) return undefined;
  const { open, flawed } = formerGapsOf(rubric, interview);
  const asked = whatIfs.flatMap(({ gap }) => gapById(rubric, gap) ?? []).flatMap(closersOf);
  const isExtra = (gap: Gap): boolean => !isMistake(gap) && isAbove(gap.level, level);
  const gravityOf = (gap: Gap): number => {
    if (isMistake(gap)) return gap.central ? 4 : 2.5;
    return gap.weight - levels.indexOf(gap.level) / 10 - (isExtra(gap) ? 3 : 0);
  };
  return open
    .filter(({ id }) => !(id in (answer.picks ?? {})) && !untaught.includes(id))
    .filter((gap) => seed === undefined || mock || whatIfs.length === 0 || !isExtra(gap) || flawed.includes(gap))
    .filter((gap) => seed === undefined || !gap.onlyWith || hadLock(rubric, interview))
    .sort((one, two) => gravityOf(two) - gravityOf(one))
    .find((gap) => !closersOf(gap).some((id) => asked.includes(id)));
}

function next(rubric: Rubric, interview: Interview): Change {
  const { stage, whatIfs } = interview;
  if (stage === 'end') return null;
  const gap = (stage === 'findings' || stage === 'reply') && nextGap(rubric, interview);
  return gap ? { stage: 'follow-up', whatIfs: [...whatIfs, { gap: gap.id }] } : { stage: 'design' };
}

/** The browser has already checked that a press fits, so this refuses only what cannot be stored. */
function inSecondFormat(rubric: Rubric, interview: Interview, move: Move, stamp: MoveStamp): Change {
  if (move.kind === 'claim-fact') return withFactClaim(interview, move);
  if (move.kind === 'say' || move.kind === 'next') {
    const replied = withReply(interview, move.kind === 'next' ? null : turnOf(move.text, move.hearing), stamp);
    return replied && askNext(rubric, replied, move.kind !== 'next' || move.isRead);
  }
  if (interview.stage === 'follow-up' || ('id' in move && !gapById(rubric, move.id))) return null;
  const change = afterWhatIfs(interview, move, stamp);
  return change && { ...change, stage: checkedStageOf(rubric, { ...interview, ...change }) };
}

function askNext(rubric: Rubric, interview: Interview, takesProposal = false): Interview {
  const { whatIfs } = interview;
  const both = whatIfsOf(rubric, interview).map(({ point: _, ...whatIf }) => whatIf);
  const due = both.findLast(({ gap }, at) => at <= whatIfs.length && !whatIfs.some((one) => one.gap === gap));
  if (!due || whatIfs.length >= both.length) return { ...interview, stage: checkedStageOf(rubric, interview) };
  const question = takesProposal && firstReadingOf(interview)?.whatIf;
  return { ...interview, stage: 'follow-up', whatIfs: [...whatIfs, question ? { gap: ownDesignGap, question } : due] };
}

function afterWhatIfs(interview: Interview, move: Move, stamp: MoveStamp): Change {
  const { answer, repairs } = interview;
  const latest = latestAnswerOf(interview);
  const withLatest = (parts: Partial<Turn>): Change => ({
    repairs: repairs.map((one) => (one === latest ? { ...one, ...parts } : one)),
  });
  switch (move.kind) {
    case 'check': {
      const { id, result, sentence, seenFlaw } = move;
      const check = { [id]: { result, words: ownSentences(interview).filter((_, at) => at === sentence), seenFlaw } };
      return {
        ...withLatest({ checks: { ...latest.checks, ...check } }),
        ...(!isRewritten(interview) && { answer: { ...answer, checks: { ...answer.checks, ...check } } }),
      };
    }
    case 'object':
      return repairs.length > 0 ? withLatest({ objections: { ...latest.objections, [move.id]: move.text } }) : null;
    case 'keep':
      return repairs.length > 0
        ? {}
        : { repairs: [{ ...stamp, ...turnOf(answer.text, answer.hearing), checks: answer.checks }] };
    case 'repair': {
      const repair = { ...stamp, ...turnOf(move.text, move.hearing) };
      // No check holds for new words, so the learner then goes on with picks.
      const isSame = answerIdOf({ ...interview, repairs: [repair] }) === answerIdOf(interview);
      return { repairs: [...repairs.slice(-1), { ...repair, ...(isSame && { checks: latest.checks }) }] };
    }
    case 'paste':
      return withReading(interview, move.reading);
    default:
      return null;
  }
}
