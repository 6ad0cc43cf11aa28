// @ts-check
// The headers of every answer. The front of the server adds the rules for scripts, which depend on the page (server/http/policy.ts).

export const securityHeaders = {
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'DENY',
  'Content-Security-Policy': "frame-ancestors 'none'; object-src 'none'; base-uri 'self'; form-action 'self'",
  'Referrer-Policy': 'strict-origin-when-cross-origin',
  // Only practice uses the microphone, but the router keeps the policy of the page that was loaded first.
  'Permissions-Policy': 'camera=(), microphone=(self), geolocation=()',
};
