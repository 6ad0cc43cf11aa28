// All that a verdict knows about the latest try of an answer.
import { findingsOf, isMissed, type PointFinding } from '../interview/findings.ts';
import { firstTryOf, type Interview, latestAnswerOf, repairOf } from '../interview/interview.ts';
import { hasWords, readingOf } from '../interview/own-words.ts';
import { picksOn } from '../interview/picks.ts';
import { confirmationOn, isDenied, type PointWords, wordsOn } from '../interview/said.ts';
import { hasSentence } from '../interview/sentences.ts';
import { alwaysAsked, isTakenAsSaid } from '../interview/was-enough.ts';
import type { Point, Rubric, Way } from '../rubric.ts';
import { offeredWays } from '../template/options.ts';
import type { JudgedAnswer, JudgedPoint } from './needs.ts';
import { countedPoints } from './score.ts';

type PointToSay = Omit<JudgedPoint, 'result' | 'by' | keyof PointWords>;

/** A right way of the learner's own is never replaced by the sentence of another. */
export function pointToSay(rubric: Rubric, point: Point, way?: Way): PointToSay {
  const { id, label, topic, section, ask, weight, text: goal } = point;
  const advice = way?.advice ?? point.advice;
  const decides = rubric.deciding.indexOf(id) + 1;
  return { id, label, topic, section, ask, case: point.case, weight, goal, advice, decides };
}

export function judgedAnswerOf(
  rubric: Rubric,
  interview: Interview,
  findings: readonly PointFinding[] = findingsOf(rubric, interview),
): JudgedAnswer {
  const { repairs, answer } = interview;
  const repair = repairOf(interview);
  const latest = latestAnswerOf(interview);
  const reading = readingOf(interview);
  const isTaken = isTakenAsSaid(rubric, interview, findings);
  const atFirst = repair ? findingsOf(rubric, firstTryOf(interview)) : [];
  const earlierTries = repairs.map(({ at }, count) => ({
    ...interview,
    repairs: repairs.slice(0, count),
    dismissals: interview.dismissals.filter((one) => one.at < at),
  }));

  function judged(finding: PointFinding): JudgedPoint {
    const { point, state, isRead, pick, read, flaw } = finding;
    const hasFailed = isMissed(finding) || atFirst.some((one) => one.point === point && isMissed(one));
    // A Yes must come after whatever has put the point in doubt.
    const doubts = [hasFailed && repairs[0], reading?.points[point.id]?.result === 'missing' && reading.pastes?.at(-1)];
    const given = confirmationOn(interview, point);
    const sure = given?.said && doubts.some((doubt) => doubt && doubt.at > given.at) ? undefined : given;
    const words = wordsOn(rubric, latest, point, read);
    // A later try may swap an unjudged design for the known one. After a No, it stays unjudged.
    const isUnjudged = repair !== undefined && state === 'other' && !hasFailed;
    const isSwapped = isUnjudged && sure?.said !== false;
    const reply = isUnjudged && !isSwapped ? undefined : sure;
    const wasMissed = isUnjudged ? isSwapped : earlierTries.some((before) => hasFailed || isDenied(before, point));
    const standsHere = flaw && (!repair || flaw.quote === '' || hasWords([repair], flaw.quote));
    // Without a pick, the learner may have any of the right ways.
    const isAnyWay = state === 'right' && !pick && point.ways.some((way) => way.advice && !way.flaw);
    return {
      ...pointToSay(rubric, point, pick?.way),
      ...(isAnyWay && { advice: point.text }),
      ...words,
      isReworded:
        repair !== undefined && !(hasSentence(answer.text, words.text) && wordsOn(rubric, answer, point, read).isFound),
      result: isSwapped ? 'missing' : state === 'open' ? 'other' : state,
      by: isRead ? 'reading' : pick || state !== 'right' ? 'pick' : 'earlier',
      way: pick?.way && { id: pick.way.id, says: pick.way.says, flaw: pick.way.flaw },
      isChanged: picksOn(interview, point).at(-1)?.result !== pick?.result,
      suspicion: standsHere ? flaw : undefined,
      said: reply?.said,
      isCheckedNow: sure !== undefined && repair !== undefined && sure.at > repair.at,
      isTaken: isTaken && point.id !== alwaysAsked,
      wasMissed,
      traps: repair ? offeredWays(point).flatMap(({ says, flaw }) => (flaw ? says : [])) : undefined,
      isMended: wasMissed && Boolean(reply?.said) && reply!.at > repair!.at,
    };
  }

  const points = findings.map(judged);
  // At a level below every deciding point, another one stands in, so that “Ready” still needs a Yes.
  const hasDeciding = countedPoints(rubric, interview.level).some(({ id }) => rubric.deciding.includes(id));
  const standIn = !hasDeciding && (points.find(({ isFound, result }) => isFound && result === 'right') ?? points[0]);
  return {
    text: latest.text,
    earlier: repair && (repairs.at(-2) ?? answer).text,
    points: points.map((one) => (one === standIn ? { ...one, decides: 1 } : one)),
  };
}
