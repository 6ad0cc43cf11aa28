// The points that an answer lacks, by level. Levels above the next one are folded.
import { InlineCode } from '#components/ui/inline-code.tsx';
import { saidIn, type Turn } from '#lib/practice/interview/interview.ts';
import { missingForNextLevel } from '#lib/practice/next-level.ts';
import { levels, type Point, type Rubric } from '#lib/practice/rubric.ts';
import { GapCardButton } from './gap-card-button.tsx';
import { type Correct, Dispute, LessonLink, Met } from './remark.tsx';

type Props = { turn: Turn; onCorrect: Correct };

export const isHeard = ({ hearing }: Turn, id: string): boolean => hearing.points.some((heard) => heard.id === id);

export function Missing({ rubric, turn, onCorrect }: Props & { rubric: Rubric }) {
  // A doubtful point is missing only once the learner denies it. A claimed point stays listed, so the claim can be
  // undone.
  const heard = turn.hearing.points.map(({ id }) => id).filter((id) => turn.corrections[id] !== false);
  const listed = rubric.points.filter(({ id }) => !heard.includes(id)).sort((a, b) => b.weight - a.weight);
  const next = missingForNextLevel(rubric, [...heard, ...saidIn(rubric, turn).points]);
  return (
    <div className="@container border-t border-ink">
      {levels.map((level, at) => {
        const points = listed.filter((point) => point.level === level);
        if (points.length === 0) return null;
        const isOpen = !next || at <= levels.indexOf(next.level);
        const isComplete = points.every(({ id }) => turn.corrections[id]);
        return (
          <details key={level} open={isOpen}>
            <summary
              className={`cursor-pointer pt-3 pb-1 text-[0.9375rem] pointer-coarse:pb-2.5 ${isOpen ? 'font-medium' : 'text-muted'}`}
            >
              {isComplete ? 'Said' : 'Missing'} for {level === 'mid' ? 'mid level' : level}
            </summary>
            <ul>
              {points.map((point) => (
                <MissingPoint key={point.id} point={point} turn={turn} onCorrect={onCorrect} />
              ))}
            </ul>
          </details>
        );
      })}
    </div>
  );
}

export function MissingPoint({ point, turn, onCorrect }: Props & { point: Point }) {
  const isClaimed = turn.corrections[point.id] === true;
  return (
    <li className="grid grid-cols-1 items-baseline gap-x-12 py-0.5 @3xl:grid-cols-[minmax(0,4fr)_minmax(0,3fr)]">
      <p className="font-serif text-[1.0625rem]">
        {isClaimed ? <Met label={point.label} /> : <InlineCode text={point.advice} />}
      </p>
      <p className="flex flex-wrap gap-x-4">
        {!isHeard(turn, point.id) && (
          <Dispute
            gap={point}
            words={isClaimed ? 'Undo' : 'I said this'}
            onPress={() => onCorrect(point.id, !isClaimed)}
          />
        )}
        <LessonLink gap={point} />
        {!isClaimed && <GapCardButton kind="point" gap={point} />}
      </p>
    </li>
  );
}
