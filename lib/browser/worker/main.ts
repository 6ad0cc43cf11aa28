// The service worker, served as /sw.js.
import { keepFormulaAssets, renewFormulaAssets } from './formula-assets.ts';
import { keepOldAssets, precache } from './precache.ts';
import { respond } from './respond.ts';
import { dropOldVisited, renewVisited, storePage } from './visited.ts';

// TypeScript's library for workers conflicts with the one for pages, so these are the parts that we use.
type Extendable = Event & { waitUntil(work: Promise<unknown>): void };
type Events = {
  install: Extendable & Parameters<typeof precache.handleInstall>[0];
  activate: Extendable;
  message: Extendable & { readonly data: { readonly keep?: unknown; readonly keepFormulas?: unknown } | null };
  fetch: { readonly request: Request; respondWith(response: Promise<Response>): void };
};
declare function addEventListener<Name extends keyof Events>(name: Name, listener: (event: Events[Name]) => void): void;

addEventListener('install', (event) =>
  event.waitUntil(precache.handleInstall(event).then(renewVisited).then(renewFormulaAssets)),
);

addEventListener('activate', (event) => {
  event.waitUntil(keepOldAssets().finally(() => precache.handleActivate(event)));
  event.waitUntil(dropOldVisited());
});

addEventListener('message', (event) => {
  if (typeof event.data?.keep === 'string') event.waitUntil(storePage(event.data.keep));
  if (event.data?.keepFormulas) event.waitUntil(keepFormulaAssets());
});

addEventListener('fetch', (event) => {
  const response = respond(event.request);
  if (response) event.respondWith(response);
});
