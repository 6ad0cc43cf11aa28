// Whether GitHub and Google are offered, and what they are asked for. Only a user's id and name are stored, so the
// e-mail address is left out.
import 'server-only';
import type { GithubProfile } from 'next-auth/providers/github';
import type { GoogleProfile } from 'next-auth/providers/google';
import type { OAuthUserConfig } from 'next-auth/providers/oauth';
import { env } from '#lib/node/settings/schema.ts';

type OutsideProvider = { readonly id: 'github' | 'google'; readonly name: string };

/** The providers that the sign-in page offers besides e-mail and password. */
export function outsideProviders(): readonly OutsideProvider[] {
  const { GITHUB_ID, GITHUB_SECRET, GOOGLE_ID, GOOGLE_SECRET } = env();
  return [
    ...(GITHUB_ID && GITHUB_SECRET ? [{ id: 'github', name: 'GitHub' } as const] : []),
    ...(GOOGLE_ID && GOOGLE_SECRET ? [{ id: 'google', name: 'Google' } as const] : []),
  ];
}

export const githubOptions = (clientId: string, clientSecret: string): OAuthUserConfig<GithubProfile> => ({
  clientId,
  clientSecret,
  // Without a scope, GitHub gives the public profile.
  authorization: { params: { scope: '' } },
  // next-auth's own request would go on to fetch the e-mail addresses.
  userinfo: { request: ({ client, tokens }) => client.userinfo(tokens.access_token ?? '') },
});

export const googleOptions = (clientId: string, clientSecret: string): OAuthUserConfig<GoogleProfile> => ({
  clientId,
  clientSecret,
  authorization: { params: { scope: 'openid profile' } },
});
