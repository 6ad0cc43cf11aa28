// The paragraph to say, with filled blanks underlined and empty ones grey. The notes at its end are not marked.
import { type Blanks, pieces, savedPieces, type Words } from '#lib/practice/template/template.ts';

export function Paragraph({ blanks, words, saved }: { blanks: Blanks; words: Words; saved?: string }) {
  const parts = saved === undefined ? pieces(blanks, words) : savedPieces(saved, blanks, words);
  return (
    <p className="font-serif text-xl leading-[1.6] wrap-anywhere">
      {parts.map((piece, at) =>
        piece.blank === undefined || piece.blank === 'notes' ? (
          piece.text
        ) : (
          <span
            key={at}
            className={piece.open ? 'text-muted' : 'underline decoration-line decoration-2 underline-offset-[0.28em]'}
          >
            {piece.text}
          </span>
        ),
      )}
    </p>
  );
}
