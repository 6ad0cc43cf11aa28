import type { Metadata } from 'next';
import { OwnLock } from '#components/code/own/own-lock.tsx';
import { starterSource } from '#content/exercises/index.ts';

export const metadata: Metadata = {
  title: 'Check your own lock',
  description: 'Paste a Redis lock in JavaScript or TypeScript, and see what breaks it.',
};

export default function OwnLockPage() {
  return <OwnLock starter={starterSource} />;
}
