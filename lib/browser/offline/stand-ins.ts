/** For a page that the server renders for each learner: the stored page that does its job offline. */
export const standIns: Readonly<Record<string, string>> = {
  '/': '/offline',
  '/review': '/offline/review',
  '/cheat-sheet': '/offline/cheat-sheet',
};
