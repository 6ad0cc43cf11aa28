// A whole sign-in through next-auth, against a stub for GitHub and Google that tells no e-mail address.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import type { NextAuthOptions } from 'next-auth';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { githubOptions, googleOptions } from './oauth-options.ts';

// Without a bundler, only `require` finds next-auth's default exports.
const [NextAuth, GitHub, Google] = ['', '/providers/github', '/providers/google'].map(
  (part) => createRequire(import.meta.url)(`next-auth${part}`).default,
);

const secret = 'a secret of at least thirty-two letters';

function idToken(): string {
  const now = Math.floor(Date.now() / 1000);
  const parts = [{ alg: 'HS256' }, { iss: issuer, aud: 'site', iat: now, exp: now + 600, sub: '7', name: 'Ada' }];
  const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  return `${signed}.${createHmac('sha256', secret).update(signed).digest('base64url')}`;
}

const answers: Record<string, () => object> = {
  '/github/token': () => ({ access_token: 'token', scope: '', token_type: 'bearer' }),
  '/github/user': () => ({ id: 7, login: 'ada', name: 'Ada', email: null }),
  '/google/token': () => ({ access_token: 'token', id_token: idToken() }),
  '/.well-known/openid-configuration': () => ({
    issuer,
    authorization_endpoint: issuer,
    token_endpoint: `${issuer}/google/token`,
  }),
};
const server = http.createServer(({ url = '' }, response) => response.end(JSON.stringify(answers[url]?.())));
await once(server.listen(0, '127.0.0.1'), 'listening');
afterAll(() => void server.close());
const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const github = githubOptions('site', secret);
const providers = [
  GitHub({
    ...github,
    token: `${issuer}/github/token`,
    userinfo: { ...(github.userinfo as object), url: `${issuer}/github/user` },
  }),
  Google({
    ...googleOptions('site', secret),
    wellKnown: `${issuer}/.well-known/openid-configuration`,
    client: { id_token_signed_response_alg: 'HS256' },
  }),
];

/** Calls next-auth as a browser that keeps its cookies. A request with a body is a POST. */
function browserAt(options: NextAuthOptions) {
  const cookies: Record<string, string> = {};
  return async (route: string, query: object = {}, body?: object): Promise<{ url: string; csrfToken: string }> => {
    const nextauth = route.split('/');
    const request = { method: body ? 'POST' : 'GET', query: { ...query, nextauth }, headers: {}, cookies, body };
    const json = vi.fn();
    const response = Object.assign(new http.ServerResponse(request as never), { json, send: json, status: vi.fn() });
    response.status.mockReturnValue(response);
    await NextAuth(request, response, options);
    for (const line of (response.getHeader('set-cookie') ?? []) as string[]) {
      const [name = '', value = ''] = line.split(/[=;]/);
      cookies[name] = decodeURIComponent(value);
    }
    return json.mock.lastCall?.[0];
  };
}

test.each([
  ['github', ''],
  ['google', 'openid profile'],
])('%s is asked for the scope "%s", which gives an id and a name', async (id, scope) => {
  vi.stubEnv('NEXTAUTH_URL', 'http://localhost:3000');
  onTestFinished(() => void vi.unstubAllEnvs());
  const signIn = vi.fn(() => true);
  const ask = browserAt({ secret, providers, callbacks: { signIn } });
  const { csrfToken } = await ask('csrf');
  const { searchParams: asked } = new URL((await ask(`signin/${id}`, {}, { csrfToken, json: 'true' })).url);
  expect(asked.get('scope')).toBe(scope);
  expect(asked.get('redirect_uri')).toBe(`http://localhost:3000/api/auth/callback/${id}`);
  await ask(`callback/${id}`, { code: 'code', state: asked.get('state') });
  expect(signIn.mock.calls).toMatchObject([[{ account: { providerAccountId: '7' }, user: { name: 'Ada' } }]]);
});
