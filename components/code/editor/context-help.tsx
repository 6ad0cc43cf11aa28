// The help beside the editor: what an exercise's program is given, and which files of your own run as they are.
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';

const aboutContext = [
  '`ctx.redis`: your ioredis connection',
  '`ctx.key`, `ctx.id`: the lock’s key, your id',
  '`ctx.ttl`: the lease, 30000 ms',
  '`ctx.now()`, `ctx.sleep(ms)`: your clock',
  '`await work(token)`: the guarded work. The token is optional.',
  'Return `false` if the lock is taken.',
];

const aboutFiles = [
  'Methods or functions that acquire and release',
  'A function that takes the work as a callback, or returns its release',
  'The client can be ioredis, node-redis or Upstash.',
  'Other imports, such as a logger, get a stub.',
  'For a lock in several files, run `fencepost check FILE` at a terminal.',
];

function Help({ title, lines }: { title: string; lines: readonly string[] }): ReactNode {
  return (
    <Fold heading={<span className="font-medium">{title}</span>} note="" style={{ marginTop: 0 }}>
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

export const ContextHelp = (): ReactNode => <Help title="What is in ctx?" lines={aboutContext} />;

export const OwnLockHelp = (): ReactNode => (
  <>
    <Help title="What can I paste?" lines={aboutFiles} />
    <ContextHelp />
  </>
);
