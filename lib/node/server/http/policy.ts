// The Content-Security-Policy. A page that is rendered on request marks its scripts with a nonce. A page that was built ahead cannot, so
// the policy names the hashes of its scripts, which are read from the build and never from an answer.
import 'server-only';
import { createHash } from 'node:crypto';
import { securityHeaders } from '#lib/node/security-headers.mjs';

export function policyWith(scripts: readonly string[]): string {
  return [
    "default-src 'self'",
    ['script-src', "'self'", ...scripts].join(' '),
    // React writes style attributes. A style cannot run code, or load anything from another host.
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    securityHeaders['Content-Security-Policy'],
  ].join('; ');
}

export function hashesIn(html: string): readonly string[] {
  const scripts = [...html.matchAll(/<script(?![^>]* src=)[^>]*>([\s\S]*?)<\/script>/g)];
  return scripts.map(([, text = '']) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
}
