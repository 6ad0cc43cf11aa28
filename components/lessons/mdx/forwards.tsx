'use client';
// Sends the reader on from a former anchor, which the server never sees. Without a script, its link shows instead.
import { useEffect } from 'react';
import { onAnchorChange } from '#lib/browser/linked-element.ts';

/** The redirect of a removed lesson names its section in the query, since an anchor would replace the reader's own. */
function followSection(links: Readonly<Record<string, string>>): void {
  const address = new URL(window.location.href);
  const section = address.searchParams.get('section');
  if (section === null) return;
  address.searchParams.delete('section');
  window.history.replaceState(window.history.state, '', address);
  // An anchor that two removed lessons had leads to the top, and only the section tells them apart.
  if (!address.hash || links[address.hash.slice(1)] === address.pathname)
    window.location.replace(`#${encodeURIComponent(section)}`);
}

/** `links` has the present address of each former anchor. */
export function Forwards({ links }: { links: Readonly<Record<string, string>> }) {
  useEffect(() => {
    const follow = (): void => {
      const anchor = window.location.hash.slice(1);
      // Replaces the address, or Back would return here and be sent on again.
      if (Object.hasOwn(links, anchor)) window.location.replace(links[anchor]!);
    };
    followSection(links);
    follow();
    return onAnchorChange(follow);
  }, [links]);
  return (
    <div className="*:mb-6 *:hidden *:py-2.5 *:target:block">
      {Object.entries(links).map(([id, href]) => (
        <a key={id} id={id} href={href}>
          This part has moved. Go to it
        </a>
      ))}
    </div>
  );
}
