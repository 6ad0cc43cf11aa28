// The learner's words with the evidence underlined. Each remark is beside its line, or below it where there is no room.
import { gapById } from '#lib/practice/interview/gaps.ts';
import { saidIn, type Turn } from '#lib/practice/interview/interview.ts';
import { linesOf, type Piece } from '#lib/practice/interview/lines.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { type Correct, Remark } from './remark.tsx';

export function HeardText({ rubric, turn, onCorrect }: { rubric: Rubric; turn: Turn; onCorrect: Correct }) {
  const { text, hearing, corrections } = turn;
  return (
    <ol className="@container">
      {linesOf(text, [...hearing.mistakes, ...hearing.points]).map(({ start, pieces, findings }) => (
        <li
          key={start}
          className="grid grid-cols-1 gap-x-12 gap-y-1.5 border-t border-line py-3 @3xl:grid-cols-[minmax(0,4fr)_minmax(0,3fr)]"
        >
          <p className="font-serif text-[1.1875rem]/[1.6] wrap-anywhere">
            {pieces.map((piece) => (
              <Words key={piece.start} text={piece.text} line={underlineOf(rubric, turn, piece)} />
            ))}
          </p>
          <div className="space-y-2 text-[0.9375rem] empty:hidden @3xl:pt-1">
            {findings
              .toSorted((one, two) => Number(two.sure) - Number(one.sure))
              .map(({ id, sure }) => {
                const gap = gapById(rubric, id);
                return (
                  gap && (
                    <Remark
                      key={id}
                      gap={gap}
                      sure={sure}
                      said={corrections[id] ?? (sure || undefined)}
                      onCorrect={onCorrect}
                    />
                  )
                );
              })}
          </div>
        </li>
      ))}
    </ol>
  );
}

/** Where evidence overlaps, a mistake shows before a point, and a point before a doubt. */
function underlineOf(rubric: Rubric, turn: Turn, { ids }: Piece): string | null {
  const { points, mistakes } = saidIn(rubric, turn);
  if (ids.some((id) => mistakes.includes(id))) return 'decoration-ink decoration-wavy decoration-[1.5px]';
  if (ids.some((id) => points.includes(id))) return 'decoration-held decoration-[3px]';
  return ids.some((id) => turn.corrections[id] === undefined)
    ? 'decoration-muted decoration-dotted decoration-[3px]'
    : null;
}

function Words({ text, line }: { text: string; line: string | null }) {
  if (!line) return text;
  return (
    <mark
      className={`bg-transparent text-inherit underline underline-offset-[0.22em] [text-decoration-skip-ink:none] ${line}`}
    >
      {text}
    </mark>
  );
}
