'use client';
// The switch for reading aloud. While it is on, each new `text` is read once.
import { useEffect } from 'react';
import { readAloud, setReadsAloud, useReadsAloud } from '#lib/browser/read-aloud.ts';

export function ReadAloud({ text }: { text: string | null }) {
  const isOn = useReadsAloud();
  useEffect(() => (isOn && text ? readAloud(text) : undefined), [isOn, text]);
  if (isOn === null) return null;
  return (
    <label className="mt-4 inline-flex cursor-pointer items-baseline gap-2 py-3 text-sm text-muted">
      <input
        type="checkbox"
        checked={isOn}
        onChange={({ target }) => setReadsAloud(target.checked)}
        className="size-4 self-center accent-accent"
      />
      Read aloud
    </label>
  );
}
