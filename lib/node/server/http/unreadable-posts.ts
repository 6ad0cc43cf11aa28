// Next logs a stack trace for each POST to a page that it cannot read. Any scanner sends those, and the trace says
// nothing about the site, so one line is enough.
import 'server-only';
import { thisRequest } from '../request/this-request.ts';

const maxLength = 160;

const oneLine = (value: unknown): unknown =>
  value instanceof Error ? `Refused a POST: ${JSON.stringify(value.message.slice(0, maxLength))}` : value;

export function shortenLogsOfUnreadablePosts(log: Pick<Console, 'warn' | 'error'>): void {
  for (const level of ['warn', 'error'] as const) {
    const write = log[level].bind(log);
    log[level] = (...values: unknown[]) => {
      const request = thisRequest();
      write(...(request?.isAction && !request.hasBegun ? values.map(oneLine) : values));
    };
  }
}
