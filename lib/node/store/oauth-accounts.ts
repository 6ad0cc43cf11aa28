// The table OAuthAccount: the GitHub and Google identities that may sign in as a user.
import type { Transaction } from './database.ts';

export type Identity = { readonly provider: string; readonly providerAccountId: string };

export async function addIdentity({ prisma, userId }: Transaction, identity: Identity): Promise<void> {
  await prisma.oAuthAccount.create({ data: { ...identity, userId } });
}
