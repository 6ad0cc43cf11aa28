import type { ReactNode } from 'react';
import { textElements } from '#components/lessons/mdx/text-elements.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import type { ManualPage } from '#lib/node/course/manual.ts';
import { render } from '#lib/node/course/mdx/render.ts';

export async function ManualArticle({ page, eyebrow }: { page: ManualPage; eyebrow?: ReactNode }): Promise<ReactNode> {
  const Body = await render(page.body);
  return (
    <article className="page">
      <PageHeader eyebrow={eyebrow} title={page.title} />
      <div className="prose max-w-none">
        <Body components={textElements} />
      </div>
    </article>
  );
}
