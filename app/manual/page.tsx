import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { learnersPage } from '#lib/node/course/manual.ts';
import { ManualArticle } from './manual-article.tsx';

export const metadata: Metadata = { title: 'Manual', description: 'How to use Fencepost, and how to run it yourself.' };

export default function ManualPage(): ReactNode {
  return <ManualArticle page={learnersPage()} />;
}
