// Answers that look like success. Lost requests are tested against the real site, in lost-requests.e2e.ts.
import { afterEach, expect, test, vi } from 'vitest';
import { signInWithPassword, signInWithProvider, signOutEverywhere } from './session.ts';

afterEach(() => void vi.unstubAllGlobals());

const account = { guest: false };

function serve(redirect: string, who: object | null, status = 200): void {
  vi.stubGlobal('fetch', async (path, { method }) =>
    method === 'POST'
      ? Response.json({ url: `http://localhost${redirect}` }, { status })
      : Response.json(path === '/api/me' ? { who } : { csrfToken: 'token' }),
  );
}

test.each([null, { guest: true }])('a sign-in is refused if the viewer is still %j', async (who) => {
  serve('/', who);
  expect(await signInWithPassword('ada@example.org', 'secret')).toEqual({ kind: 'refused', error: 'Cookies' });
});

test.each([
  ['/api/auth/signin?csrf=true', 200, 'Cookies'],
  ['/api/auth/error?error=OAuthSignin', 200, 'OAuthSignin'],
  ['/sign-in?error=TryLater', 503, 'TryLater'],
])('a sign-in that leads to %s is refused, also while another account is signed in', async (url, status, error) => {
  serve(url, account, status);
  expect(await signInWithPassword('ada@example.org', 'secret')).toEqual({ kind: 'refused', error });
  expect(await signInWithProvider('github')).toEqual({ kind: 'refused', error });
});

test.each([
  ['/', null, true],
  ['/', account, false],
  ['/', { guest: true }, false],
  ['/api/auth/signout?csrf=true', null, false],
])('a sign-out that leads to %s and leaves the viewer %j counts: %s', async (url, who, hasEnded) => {
  serve(url, who);
  expect(await signOutEverywhere()).toBe(hasEnded);
});
