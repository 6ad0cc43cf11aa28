// What the built site (server/http/site.ts) offers to the command that serves it (command/serve.mjs), as the global `fencepostSite`.
import type { RequestListener } from 'node:http';

export type OfferedSite = {
  front(next: RequestListener): RequestListener;
  close(): Promise<void>;
};
