// The corrections of a lesson since the reader last read it, at its top.
import { InlineCode } from '#components/ui/inline-code.tsx';

type Revision = { readonly what: string; readonly where?: string | undefined };
type Props = { readonly revised: readonly Revision[] };

/**
 * The static page has it hidden. ReadMarker knows the reader and unhides the first parts with `data-revised`: the note
 * itself, and one sentence for each correction since the last reading, the newest first.
 */
export function ChangedNote({ revised }: Props) {
  if (revised.length === 0) return null;
  return (
    <aside
      role="note"
      aria-labelledby="changed-since"
      hidden
      data-revised
      className="mb-8 max-w-[36rem] border-l-2 border-line pl-4 text-[0.9375rem] print:hidden"
    >
      <h2 id="changed-since" className="font-[600]">
        Changed since you read it
      </h2>
      <ul>
        {revised.toReversed().map((revision) => (
          <li key={revision.what} data-revised className="mt-1">
            <Sentence {...revision} />
          </li>
        ))}
      </ul>
    </aside>
  );
}

function Sentence({ what, where }: Revision) {
  if (where === undefined) return <InlineCode text={what} />;
  return (
    <a href={`#${where}`} className="block py-1 text-ink decoration-accent hover:decoration-2">
      <InlineCode text={what} />
    </a>
  );
}
