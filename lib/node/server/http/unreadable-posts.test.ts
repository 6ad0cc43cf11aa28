import { expect, test } from 'vitest';
import { withRequest } from '../request/this-request.ts';
import { shortenLogsOfUnreadablePosts } from './unreadable-posts.ts';

test('a POST that Next cannot read logs one line, and any other error keeps its trace', () => {
  const logged: unknown[] = [];
  const log = { warn: (value: unknown) => void logged.push(value), error: (value: unknown) => void logged.push(value) };
  shortenLogsOfUnreadablePosts(log);
  const error = new Error('Invalid\nrequest.');
  withRequest({ address: '', isAction: true }, () => log.warn(error));
  withRequest({ address: '', isAction: true, hasBegun: true }, () => log.error(error));
  withRequest({ address: '' }, () => log.error(error));
  log.error(error);
  expect(logged).toEqual(['Refused a POST: "Invalid\\nrequest."', error, error, error]);
});
