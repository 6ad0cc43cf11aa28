// Loads the drawings of all answers once, with the code that shows them.
import { type ReactNode, useEffect, useState } from 'react';
import { fetchJson } from '#lib/browser/offline/fetch-json.ts';
import { type DrawnPicture, drawnPicturesPath } from '#lib/cards/answer-picture.ts';

type Drawings = ReadonlyMap<string, ReactNode>;

let loading: Promise<Drawings> | undefined;

async function load(): Promise<Drawings> {
  const [code, pictures] = await Promise.all([
    import('./draw-picture.tsx').catch(() => null),
    fetchJson<Record<string, DrawnPicture>>(drawnPicturesPath),
  ]);
  if (code && pictures) return new Map(Object.entries(pictures).map(([id, drawn]) => [id, code.drawPicture(drawn)]));
  // The next question tries again.
  loading = undefined;
  return new Map();
}

/** Undefined while it loads, and null if it cannot be had. Without an id, nothing loads. */
export function useDrawing(id: string | undefined): ReactNode {
  const [drawings, setDrawings] = useState<Drawings>();
  useEffect(() => {
    if (id === undefined) return;
    loading ??= load();
    void loading.then(setDrawings);
  }, [id]);
  return drawings && id !== undefined ? (drawings.get(id) ?? null) : undefined;
}
