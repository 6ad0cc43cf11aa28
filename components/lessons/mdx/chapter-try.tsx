// The server's part of a <Try>: the first run of the chapter's live demo, and the engine's verdict on each <Way>.
import { Children, isValidElement, type ReactNode } from 'react';
import { demoOfChapter } from '#content/live/index.ts';
import { figureOf } from '#lib/demo/live/figure.ts';
import { runOf } from '#lib/demo/live/play.ts';
import { readSetting } from '#lib/demo/live/setting.ts';
import { FirstTry } from './first-try.tsx';
import type { ScreenSpan } from './on-screens.tsx';

type WayProps = { readonly says: string; readonly on?: string; readonly do: string };

export function ChapterTry({ slug, children, ...span }: ScreenSpan & { slug: string; children: ReactNode }): ReactNode {
  const demo = demoOfChapter(slug);
  const ways = Children.toArray(children).flatMap((child) => {
    if (!isValidElement<WayProps>(child)) return [];
    const { says, on = '', do: presses } = child.props;
    const setting = readSetting(demo, on, presses);
    if (!setting) throw new Error(`${slug}: the live demo cannot run the way “${says}”`);
    return { says, setting, holds: runOf(demo, setting).outcome === 'unharmed' };
  });
  return <FirstTry {...span} slug={slug} ways={ways} {...figureOf(demo)} />;
}
