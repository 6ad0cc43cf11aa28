// Chooses the concrete cases that the interviewer tries on a design: first where a wrong detail is most likely.
import { hashOf } from '#lib/seeded-random.ts';
import { secondsOf, timesIn } from '../claim.ts';
import type { Rubric } from '../rubric.ts';
import { drawProbe, type Probe } from '../ways/probe.ts';
import { type Detail, detailsOf } from './details.ts';
import { type Interview, maxProbes, probeCountAfter, type Turn } from './interview.ts';

/** The riskiest details. With few details, one comes twice. */
function riskiestOf(details: readonly Detail[]): readonly Detail[] {
  const risk = ({ way, isAsked, risk }: Detail): number => (way?.flaw ? 100 : 0) + Number(isAsked) + risk;
  const ranked = details.toSorted((one, two) => risk(two) - risk(one));
  return ranked.length === 0 ? [] : Array.from({ length: maxProbes }, (_, at) => ranked[at % ranked.length]!);
}

export function examinedIn(rubric: Rubric, interview: Interview): readonly Detail[] {
  return riskiestOf(detailsOf(rubric, interview));
}

function probedAmong(details: readonly Detail[], answer: Turn): readonly Detail[] {
  const open = details.filter(({ way }) => !way);
  const examined = riskiestOf(details);
  // If one case is left out, it is one whose detail the learner has been asked for.
  const spare = examined.findLastIndex(({ isAsked, way }) => isAsked && !way?.flaw);
  const count = probeCountAfter(Object.keys(answer.ways ?? {}).length + open.length);
  return (count < maxProbes && spare >= 0 ? examined.toSpliced(spare, 1) : examined).slice(0, count);
}

/** A detail that is still open gets the case of its first way. */
function probeAt({ answer, seed }: Interview, { point, way = point.ways[0]! }: Detail, at: number): Probe {
  return drawProbe(point, way, hashOf(`${seed} ${at}`), secondsOf(timesIn(answer.hearing.claims ?? []).lease));
}

export function probesOf(rubric: Rubric, interview: Interview): readonly Probe[] {
  const probed = probedAmong(detailsOf(rubric, interview), interview.answer);
  return probed.map((detail, at) => probeAt(interview, detail, at));
}

/** Undefined while a detail is open, and after the last probe. */
export function currentProbe(rubric: Rubric, interview: Interview): Probe | undefined {
  const details = detailsOf(rubric, interview);
  const at = interview.answer.probes?.length ?? 0;
  const detail = details.every(({ way }) => way) ? probedAmong(details, interview.answer)[at] : undefined;
  return detail && probeAt(interview, detail, at);
}

/** Null if no probe is open. */
export function withProbeReply(rubric: Rubric, interview: Interview, given: number): Turn | null {
  const probe = currentProbe(rubric, interview);
  if (!probe) return null;
  const { point, question, right, why } = probe;
  return { ...interview.answer, probes: [...(interview.answer.probes ?? []), { point, question, given, right, why }] };
}
