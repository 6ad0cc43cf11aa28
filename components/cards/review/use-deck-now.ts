'use client';
// The stored deck for one review. It is read again only for a new day or another user.
import { useEffect, useState } from 'react';
import { type DeckNow, deckNow } from '#lib/browser/deck-now.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';

const checkEveryMs = 1_000;

/** Undefined while it is read; null if the browser has none. */
export function useDeckNow(): DeckNow | null | undefined {
  const [deck, setDeck] = useState<DeckNow | null>();
  useEffect(() => {
    function check(): void {
      if (deck?.viewerId !== browserUser().id || serverTime() >= deck.today.end) void deckNow().then(setDeck);
    }
    if (deck === undefined) return check();
    const timer = setInterval(check, checkEveryMs);
    return () => clearInterval(timer);
  }, [deck]);
  return deck;
}
