import path from 'node:path';

const scripts = ['fencepost', 'lab'];

/** `npm run` starts in the project's folder, but a path was typed where the user is. */
export const typedPath = (file: string): string =>
  path.resolve((scripts.includes(process.env.npm_lifecycle_event ?? '') && process.env.INIT_CWD) || '', file);
