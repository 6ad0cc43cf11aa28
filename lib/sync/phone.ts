// “Open on my phone”: the replies of /api/phone, and the advice that the page and the terminal share.

export const phoneCodeMinutes = 5;

export type PhoneReach =
  | { readonly kind: 'reachable'; readonly origins: readonly string[]; readonly isContainerAddress: boolean }
  | { readonly kind: 'only-this-machine' | 'no-network' };

export const reachAdvice = {
  'only-this-machine':
    'The site listens only on this machine. Start it again without LISTEN_ADDRESS or the flag -H, whichever you used.',
  'no-network': 'This machine is not on a network. Connect it to your phone’s Wi-Fi.',
  container: 'This is a container’s address. If it does not open, set NEXTAUTH_URL to your computer’s address.',
} as const;

type User = { readonly id: string; readonly guest: boolean };

/** A visitor who has only loaded the page gets no code. */
export type PhoneOffer = { readonly reach: PhoneReach; readonly code: string | null; readonly user: User | null };

/** `invalid`: the code was altered, or its learner's sessions have ended. `other-account`: the phone is signed in. */
export type PhoneRefusal = { readonly kind: 'invalid' | 'expired' | 'used' | 'other-account' };

/** What a press on the phone would do. */
export type PhonePreview = {
  readonly kind: 'ready';
  /** The name of the account that the code opens; null for a guest. */
  readonly account: string | null;
  readonly phone: 'new' | 'guest' | 'same-learner';
  /** Both plans in words, if they differ. */
  readonly plans: { readonly ofCode: string; readonly ofPhone: string } | null;
};

export type PhoneArrival = User & { readonly kind: 'carried' };
