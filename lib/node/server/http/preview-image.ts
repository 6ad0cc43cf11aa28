// The preview of a link needs the whole address of its image, and the build does not know the site's host.
import 'server-only';
import type { IncomingHttpHeaders } from 'node:http';
import { sharedUrlOf } from '#lib/node/settings/addresses.ts';

export const previewImageTag = '<meta property="og:image" content="';

/** Takes the site's public address if it has one, and otherwise the one that the request came by. */
export function withPreviewOrigin(html: string, site: URL, headers: IncomingHttpHeaders): string {
  const { host = '', 'x-forwarded-proto': protocol } = headers;
  const usesHost = !sharedUrlOf(site.href) && /^[\w.:[\]-]+$/.test(host);
  const origin = usesHost ? `${protocol === 'https' ? 'https' : 'http'}://${host}` : site.origin;
  return html.replace(previewImageTag, previewImageTag + origin);
}
