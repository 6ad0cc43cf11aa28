// The server actions of the build, to call them over HTTP as a page does.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './own-site.ts';

export type ServerAction = { readonly id: string; readonly name: string; readonly page: string };
type Manifest = { readonly node: Record<string, { readonly exportedName: string; readonly workers: object }> };

const parameters: Readonly<Record<string, string>> = { slug: 'fencing', id: 'booking', puzzle: 'paused-holder' };

function addressOf(worker: string): string {
  const route = worker.replace(/^app|\/page$/g, '').replace(/\[(\w+)\]/g, (_, name) => parameters[name] ?? 'x');
  return route.replace('/fix/paused', '/fix/fix-paused') || '/';
}

export function serverActions(): readonly ServerAction[] {
  const file = path.join(root, '.next', 'server', 'server-reference-manifest.json');
  return Object.entries((JSON.parse(readFileSync(file, 'utf8')) as Manifest).node).map(
    ([id, { exportedName, workers }]) => {
      const [page = '/'] = Object.keys(workers)
        .map(addressOf)
        .sort((one, other) => one.length - other.length);
      return { id, name: exportedName, page };
    },
  );
}

export function callAction(
  site: string,
  { id, page }: ServerAction,
  body: BodyInit,
  headers: Record<string, string> = {},
): Promise<Response> {
  return fetch(`${site}${page}`, {
    method: 'POST',
    body,
    redirect: 'manual',
    headers: { 'next-action': id, origin: site, ...headers },
  });
}

export const actionNamed = (name: string): ServerAction => serverActions().find((action) => action.name === name)!;
