// A session has the shape and the colour of the client with its letter.
import type { ReactNode } from 'react';
import { ClientSign } from '#components/story/shapes.tsx';
import { type SqlSession, sqlSessions } from '#lib/code/sql/exercise.ts';

export const hueOf = (session: SqlSession): number => sqlSessions.indexOf(session);

export function SessionSign({ session }: { session: SqlSession }): ReactNode {
  return <ClientSign hue={hueOf(session)} id={session} />;
}
