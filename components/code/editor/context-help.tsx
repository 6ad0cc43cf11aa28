// What a program is given, and what it must return.
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';

const lines = [
  '`ctx.redis`: your ioredis connection',
  '`ctx.key`, `ctx.id`: the lock’s key, your id',
  '`ctx.ttl`: the lease, 30000 ms',
  '`ctx.now()`, `ctx.sleep(ms)`: your clock',
  '`await work(token)`: the guarded work. The token is optional.',
  'Return `false` if the lock is taken.',
];

export function ContextHelp(): ReactNode {
  return (
    <Fold heading={<span className="font-medium">What is in ctx?</span>} note="" style={{ marginTop: 0 }}>
      <ul className="space-y-1 pb-3 text-sm">
        {lines.map((line) => (
          <li key={line}>
            <InlineCode text={line} />
          </li>
        ))}
      </ul>
    </Fold>
  );
}
