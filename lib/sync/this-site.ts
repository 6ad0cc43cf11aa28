// What a page and the server tell each other about where a post comes from.

/** Another site's page cannot send this header: the browser first asks the server (CORS), which never allows it. */
export const pageOriginHeader = 'fencepost-origin';

/** Marks the reply to a post that was refused for its origin. */
export const refusalHeader = 'fencepost-refused';

export const notThisSite =
  'This site is not set up to save from this address. Ask the person who runs it to set NEXTAUTH_URL.';
