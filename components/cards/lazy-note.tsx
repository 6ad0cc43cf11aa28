'use client';
// A note on a static page. Its text and its script load when the reader comes near it.
import { type ReactNode, useEffect, useRef, useState } from 'react';

export function LazyNote({ about }: { about: string }): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const [field, setField] = useState<ReactNode>(null);
  useEffect(() => {
    const observer = new IntersectionObserver(
      async (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        const loaded = await import('./fetched-note.tsx').catch(() => null);
        if (!loaded) return;
        observer.disconnect();
        setField(await loaded.fetchedNote(about));
      },
      { rootMargin: '600px' },
    );
    if (place.current) observer.observe(place.current);
    return () => observer.disconnect();
  }, [about]);
  return (
    <div ref={place} data-note={about} className="min-h-9 pointer-coarse:min-h-11">
      {field}
    </div>
  );
}
