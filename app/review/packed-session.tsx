'use client';
// A review whose props arrive as one JSON text. The server would otherwise encode and decode thousands of values one by one.
import { type ReactNode, useMemo } from 'react';
import { Session } from '#components/review/session.tsx';
import type { SessionProps } from '#components/review/session-props.ts';

export function PackedSession({ json }: { json: string }): ReactNode {
  const props = useMemo(() => JSON.parse(json) as SessionProps, [json]);
  return <Session {...props} />;
}
