'use client';
import { useEffect } from 'react';

/** Saved links name a drill in their anchor, such as `/drills#hot-row`, which the server never sees. */
export function FollowAnchor({ targets }: { targets: Readonly<Record<string, string>> }): null {
  useEffect(() => {
    const target = Object.entries(targets).find(([id]) => location.hash === `#${id}`);
    if (target) location.replace(target[1]);
  }, [targets]);
  return null;
}
