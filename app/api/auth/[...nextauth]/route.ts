import type { NextRequest } from 'next/server';
import NextAuth from 'next-auth';
import { authOptions } from '#lib/node/server/account/auth.ts';
import { sessionUserId } from '#lib/node/server/account/session.ts';

async function handler(request: NextRequest, context: { params: Promise<{ nextauth: string[] }> }) {
  return NextAuth(request, context, authOptions(await sessionUserId()));
}

export { handler as GET, handler as POST };
