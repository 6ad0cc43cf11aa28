'use client';
// Lets a reader choose the depth of the lessons.
import { chooseDepth, useDepth } from '#lib/browser/depth.ts';
import { depths } from '#lib/cards/card.ts';
import { depthNames } from '#lib/cards/depth.ts';

/** A form sends the choice as `depth`. */
export function DepthChoice() {
  const chosen = useDepth();
  return (
    <fieldset className="flex flex-wrap items-center gap-x-5 text-[0.9375rem]" disabled={chosen === null}>
      <legend className="float-left mr-5 flex min-h-11 items-center text-muted">Level</legend>
      {depths.map((depth) => (
        <label key={depth} className="flex min-h-11 items-center gap-2">
          <input
            type="radio"
            name="depth"
            value={depth}
            checked={chosen === depth}
            onChange={() => chooseDepth(depth)}
            className="size-4 accent-accent"
          />
          {depthNames[depth]}
        </label>
      ))}
    </fieldset>
  );
}
