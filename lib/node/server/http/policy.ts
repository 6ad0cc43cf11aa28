// The security headers, and the Content-Security-Policy. A page that is rendered on request marks its scripts with a
// nonce. A page that was built ahead cannot, so the policy names the hashes of its scripts, which are read from the
// build and never from an answer.
import 'server-only';
import { createHash } from 'node:crypto';
import { codeWorkerPath } from './code-tools.ts';

export const securityHeaders = {
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'DENY',
  'Referrer-Policy': 'strict-origin-when-cross-origin',
  // Only practice uses the microphone, but the router keeps the policy of the page that was loaded first.
  'Permissions-Policy': 'camera=(), microphone=(self), geolocation=()',
};

/** A worker has the policy of its own script. The one for a learner's code may compile QuickJS, and load nothing. */
const codeWorkerPolicy = "default-src 'none'; script-src 'wasm-unsafe-eval'";

export function policyAt(pathname: string, scripts: readonly string[]): string {
  if (pathname === codeWorkerPath) return codeWorkerPolicy;
  return [
    "default-src 'self'",
    ['script-src', "'self'", ...scripts].join(' '),
    // React writes style attributes. A style cannot run code, or load anything from another host.
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "frame-ancestors 'none'; object-src 'none'; base-uri 'self'; form-action 'self'",
  ].join('; ');
}

export function hashesIn(html: string): readonly string[] {
  const scripts = [...html.matchAll(/<script(?![^>]* src=)[^>]*>([\s\S]*?)<\/script>/g)];
  return scripts.map(([, text = '']) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
}
