// The demo under a recommendation: a live one, or the picture of a scripted one.
import type { ReactNode } from 'react';
import { DemoStoryFigure } from '#components/demo/demo-story.tsx';
import { LazyLiveFigure } from '#components/demo/live/lazy-figure.ts';
import { moreClass } from '#components/story/story-figure.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { liveDemoOf } from '#content/live/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { figureOf } from '#lib/demo/live/figure.ts';
import { storyOf } from '#lib/demo/story.ts';
import type { WizardDemo } from '#lib/wizard/tree.ts';

const headings = { step: 'The key step', problem: 'The problem', 'trade-off': 'The trade-off' } as const;

export function Example({ id, on, story, shows }: WizardDemo): ReactNode {
  return (
    <section aria-labelledby="example" className="mt-6 border-t border-line pt-4 lg:mt-10">
      <h2 id="example" className="text-sm text-muted">
        {shows ? headings[shows] : 'This design'} in an example
      </h2>
      <p className="mt-1 mb-4 font-serif text-base/[1.45] lg:text-lg/[1.6]">{story}</p>
      {on ? (
        <LazyLiveFigure {...figureOf({ ...liveDemoOf(id), opensWith: on })} tried={null} />
      ) : (
        <ScriptedRun id={id} />
      )}
    </section>
  );
}

function ScriptedRun({ id }: { readonly id: string }): ReactNode {
  const scenario = scenarioById(id)!;
  return (
    <>
      <DemoStoryFigure story={storyOf(scenario)} happened={scenario.point} />
      <HoverPrefetchLink href={`/demos/${id}`} className={moreClass}>
        Open it in the playground
      </HoverPrefetchLink>
    </>
  );
}
