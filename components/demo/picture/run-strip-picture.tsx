// Draws the strip of a run (run-strip.ts), to compare it before and after a change of the settings.

import { ClientSign, ink, soft } from '#components/story/shapes.tsx';
import { LIMITS } from '#lib/lock/index.ts';
import type { Strip } from '#lib/timeline/run-strip.ts';

const percent = (share: number) => `${(share * 100).toFixed(2)}%`;

/** Hidden from screen readers, since the text beside it says the same. */
export function StripView({ strip }: { strip: Strip }) {
  // With too many clients, the text alone is clearer.
  if (strip.rows.length > LIMITS.clients) return null;
  return (
    <div aria-hidden="true" className="mt-1.5">
      {strip.rows.map(({ client, hue, spans, marks }) => (
        <div key={client} className="flex items-center gap-2">
          <span className="w-11 shrink-0 text-sm">
            <ClientSign hue={hue} id={client} />
          </span>
          <div className="relative h-7 min-w-0 flex-1">
            <span className="absolute inset-x-0 top-1/2 border-t border-line" />
            {spans.map(({ kind, from, to, token }, at) => (
              <span
                key={at}
                className={`absolute inset-y-1 overflow-hidden border text-xs leading-[1.1rem] ${kind === 'down' ? 'border-dashed' : ''}`}
                style={{
                  left: percent(from),
                  width: `max(2px, ${percent(to - from)})`,
                  borderColor: kind === 'believes' ? ink(hue) : 'var(--ink)',
                  ...(kind === 'believes' ? { background: soft(hue) } : {}),
                  ...(kind === 'paused'
                    ? {
                        // Use a tile of whole pixels; a repeating gradient at an angle has uneven bands.
                        backgroundImage:
                          'linear-gradient(135deg, var(--ink) 10%, transparent 10% 50%, var(--ink) 50% 60%, transparent 60%)',
                        backgroundSize: '6px 6px',
                      }
                    : {}),
                }}
              >
                {kind === 'believes' && token > 0 && <span className="pl-1 font-semibold">{token}</span>}
              </span>
            ))}
            {marks.map(({ kind, at }, index) => (
              <span
                key={index}
                className={`absolute top-1/2 -mt-1 -ml-1 size-2 rotate-45 border-[1.5px] border-ink ${kind === 'wrote' ? 'bg-ink' : 'bg-paper'}`}
                style={{ left: percent(at) }}
              />
            ))}
            {strip.breaks.map((at, index) => (
              <span key={index} className="absolute inset-y-0 w-0.5 bg-broken" style={{ left: percent(at) }} />
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}
