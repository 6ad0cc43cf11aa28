// What a page and the server tell each other about where a post comes from.

/** Another site's page cannot send this header: the browser first asks the server (CORS), which never allows it. */
export const pageOriginHeader = 'fencepost-origin';

/** Marks the reply to a post that was refused for its origin, and holds the origin of NEXTAUTH_URL. */
export const refusalHeader = 'fencepost-refused';

export function notThisSite(site: string): string {
  const start = site.startsWith('https:') ? `Open ${site}, or ask` : 'Ask';
  return `This site is not set up to save from this address. ${start} the person who runs it to set NEXTAUTH_URL.`;
}
