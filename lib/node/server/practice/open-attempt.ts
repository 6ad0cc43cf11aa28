// Opens a stored attempt as an interview, whichever release stored it and however it was answered.
import 'server-only';
import type { Attempt } from '#lib/node/store/attempts.ts';
import { type Check, emptyDesign } from '#lib/practice/attack/design.ts';
import { obstacleOf } from '#lib/practice/design/choices.ts';
import { type Interview, type Subject, saidIn, type Turn } from '#lib/practice/interview/interview.ts';
import { isScored } from '#lib/practice/interview/score.ts';
import type { Level } from '#lib/practice/rubric.ts';
import { designOfTemplate } from '#lib/practice/template/heard-design.ts';
import { grade } from './grading.ts';

/** An older turn keeps its findings, and gets the claims that its design needs. */
async function withClaims({ rubric }: Subject, questionId: string, turn: Turn, replyTo?: string): Promise<Turn> {
  if (turn.hearing.claims) return turn;
  const { points, mistakes } = saidIn(rubric, turn);
  const claims = ((await grade('answer', questionId, turn.text, replyTo)).claims ?? []).map((claim) => {
    const gap = [...rubric.points, ...rubric.mistakes].find(({ idea }) => idea === claim.idea);
    return gap ? { ...claim, confidence: 0 } : claim;
  });
  const found = [...turn.hearing.points, ...turn.hearing.mistakes].flatMap(({ id, evidence: [evidence] }) => {
    const idea = [...rubric.points, ...rubric.mistakes].find((gap) => gap.id === id)?.idea;
    const isSaid = points.includes(id) || mistakes.includes(id);
    return idea && evidence && isSaid
      ? { idea, stance: 'used' as const, confidence: 1, isNamed: false, about: [], amounts: [], evidence }
      : [];
  });
  return { ...turn, hearing: { ...turn.hearing, claims: [...found, ...claims] } };
}

/** The template is judged each time. The points that were stored stay its points. */
async function templateAnswer({ rubric }: Subject, attempt: Attempt): Promise<Turn> {
  const { questionId, blanks, paragraph, ticked, interview } = attempt;
  const { corrections = {}, picks = {} } = interview?.answer ?? {};
  const judged = { ...(await grade('template', questionId, blanks, paragraph)), corrections, picks };
  const { points } = saidIn(rubric, judged);
  const changed = rubric.points.flatMap(({ id }, at) =>
    isScored(attempt) && ticked.includes(at) !== points.includes(id) ? [[id, ticked.includes(at)] as const] : [],
  );
  return { ...judged, corrections: { ...corrections, ...Object.fromEntries(changed) } };
}

/**
 * `level` is for an attempt that has none stored. An answer in the template stays at the attack; `beside` is the
 * check that was chosen beside its lock.
 */
export async function openInterview(
  subject: Subject,
  attempt: Attempt,
  level: Level,
  beside?: Check,
): Promise<Interview> {
  const { interview, questionId, blanks } = attempt;
  if (attempt.isSpoken && interview) {
    const followUps = interview.followUps.map(async ({ gap, reply }) => ({
      gap,
      reply: reply && (await withClaims(subject, questionId, reply, gap)),
    }));
    return {
      ...interview,
      level: interview.level ?? level,
      answer: await withClaims(subject, questionId, interview.answer),
      followUps: await Promise.all(followUps),
    };
  }
  const answer = await templateAnswer(subject, attempt);
  // With a seed and no probes, a template never meets the bar.
  if (interview) return { ...interview, level: interview.level ?? level, seed: 0, answer };
  const design = designOfTemplate(subject, blanks, answer, beside);
  const isWhole = design !== null && obstacleOf(design) === null;
  const rounds = [
    { source: isWhole ? 'chosen' : 'unread', design: design ?? emptyDesign, text: '', threat: null },
  ] as const;
  return { version: 0, stage: 'attack', level, seed: 0, answer, followUps: [], rounds, cards: [] };
}
