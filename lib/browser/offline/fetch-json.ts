/** For a request that the page can do without. Null if there is no network, or the server refuses it. */
export const fetchJson = <Body>(address: string, init?: RequestInit): Promise<Body | null> =>
  fetch(address, init)
    .then((response): Promise<Body> | null => (response.ok ? response.json() : null))
    .catch(() => null);
