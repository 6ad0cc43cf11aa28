// The scripted runs: where to begin, other ways in, and a list by lesson with filters for lock, use case, fault and
// broken property. The filters are in the address, so they work without script and can be shared.
import type { Metadata } from 'next';
import Link from 'next/link';
import { DemoFilter } from '#components/demo/demo-filter.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { firstDemos } from '#content/scenarios/catalogue/catalogue.ts';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { faultTexts, lockTitles } from '#lib/demo/knobs-words.ts';
import { count, type FaultKind, type Scenario } from '#lib/lock/index.ts';
import {
  breakTitles,
  type ChosenFacets,
  chosenFrom,
  type Facet,
  facetNames,
  facetsOf,
  matches,
  nothing,
  useTitles,
  valuesOf,
} from '#lib/node/course/demo-facets.ts';
import { allLessons } from '#lib/node/course/lessons.ts';

export const metadata: Metadata = {
  title: 'Scripted demos',
  description: 'Step through a simulation of each lock and try to break it.',
};

const others = [
  ['/demos/matrix', 'Every lock against every fault', 'See which faults break which locks, and how.'],
  ['/demos/experiment', 'Your own experiment', 'Choose a lock, a lease and some faults, then search for a failure.'],
] as const;

const asked: { readonly [facet in Facet]: { readonly title: string; readonly any: string } } = {
  lock: { title: 'Lock', any: 'Any lock' },
  use: { title: 'Use case', any: 'Any use case' },
  fault: { title: 'What goes wrong', any: 'Anything' },
  breaks: { title: 'What breaks', any: 'Any outcome' },
};

/** A longer list is folded by lesson. */
const maxUnfolded = 12;

export default async function ScriptedRunsPage({ searchParams }: { searchParams: Promise<DemoQuery> }) {
  const chosen = chosenFrom(scenarios, await searchParams);
  const some = Object.keys(chosen).length > 0;
  const found = scenarios.filter((scenario) => matches(scenario, chosen));
  const groups = allLessons()
    .map(({ slug, title }) => ({ slug, title, demos: found.filter(({ lesson }) => lesson === slug) }))
    .filter(({ demos }) => demos.length > 0);
  return (
    <article className="page page-wide">
      <PageHeader eyebrow={<HoverPrefetchLink href="/demos">Demos</HoverPrefetchLink>} title="Scripted demos">
        <p>Step through a simulated lock, and try to break it.</p>
      </PageHeader>
      <div className="grid items-start gap-x-16 gap-y-10 lg:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
        <div className="grid gap-y-8">
          <Begin />
          <Others />
        </div>
        <section aria-labelledby="all" id="list" className="scroll-mt-4">
          <h2 id="all" className="mb-3 font-serif text-2xl font-[620]">
            All demos
          </h2>
          <DemoFilter action="/demos/scripted" choices={facetNames.map((facet) => choiceOf(facet, chosen))} />
          <p role="status" className="my-3 min-h-6 text-sm text-muted">
            {some ? (
              <>
                {found.length === 0
                  ? 'No demo matches these filters.'
                  : `${count(found.length, 'demo')} of ${scenarios.length}.`}{' '}
                <Link href="/demos/scripted" scroll={false}>
                  Show all
                </Link>
              </>
            ) : (
              `${count(scenarios.length, 'demo')}, in the order of the course.`
            )}
          </p>
          {groups.map(({ slug, title, demos }) => (
            <Fold
              key={slug}
              heading={<h3>{title}</h3>}
              note={count(demos.length, 'demo')}
              open={found.length <= maxUnfolded}
            >
              <ul>
                {demos.map((scenario) => (
                  <Demo key={scenario.id} scenario={scenario} />
                ))}
              </ul>
            </Fold>
          ))}
        </section>
      </div>
    </article>
  );
}

function Begin() {
  return (
    <section aria-labelledby="begin">
      <h2 id="begin" className="border-b border-ink pb-1.5 font-medium">
        Start with these three
      </h2>
      <ol>
        {firstDemos.map(({ id, why }, at) => {
          const scenario = scenarioById(id);
          return (
            scenario && (
              <li key={id} className="border-b border-line">
                <Link
                  href={`/demos/${id}`}
                  className="group grid grid-cols-[1.75rem_1fr] gap-x-3 py-3 text-ink no-underline"
                >
                  <span className="self-start pt-0.5 font-serif text-xl text-muted tabular-nums">{at + 1}</span>
                  <span>
                    <span className="font-serif text-xl font-[580] group-hover:underline">{scenario.title}</span>
                    <span className="mt-0.5 block text-muted">{why}</span>
                  </span>
                </Link>
              </li>
            )
          );
        })}
      </ol>
    </section>
  );
}

function Others() {
  return (
    <nav aria-labelledby="others">
      <h2 id="others" className="border-b border-ink pb-1.5 font-medium">
        More to try
      </h2>
      <ul>
        {others.map(([href, name, what]) => (
          <li key={href} className="border-b border-line">
            <Link href={href} className="group block py-3 text-ink no-underline">
              <span className="font-semibold text-accent underline-offset-4 group-hover:underline">{name}</span>
              <span className="mt-0.5 block text-[0.9375rem] text-muted">{what}</span>
            </Link>
          </li>
        ))}
      </ul>
    </nav>
  );
}

function Demo({ scenario }: { scenario: Scenario }) {
  const { id, title, point } = scenario;
  const { lock, breaks } = facetsOf(scenario);
  const holds = breaks.includes(nothing);
  return (
    <li className="border-t border-line">
      <Link href={`/demos/${id}`} prefetch={false} className="group block py-3 text-ink no-underline">
        <span className="font-semibold text-accent group-hover:underline">{title}</span>
        <span className="mt-0.5 block text-muted">{point}</span>
        <span className="mt-1 block text-sm text-muted">
          {lockTitles[lock[0] ?? '']}
          {' · '}
          <span className={holds ? 'text-held' : 'text-broken'}>
            <span aria-hidden="true">{holds ? '✓ ' : '✗ '}</span>
            {holds ? 'holds' : breaks.map((property) => (breakTitles[property] ?? property).toLowerCase()).join(', ')}
          </span>
        </span>
      </Link>
    </li>
  );
}

/** The values of a filter, each with the number of demos it would leave. */
function choiceOf(facet: Facet, chosen: ChosenFacets) {
  const left = (value: string) => scenarios.filter((one) => matches(one, { ...chosen, [facet]: value })).length;
  return {
    name: facet,
    ...asked[facet],
    now: chosen[facet] ?? '',
    values: valuesOf(scenarios, facet).map((value) => ({ value, text: `${nameOf(facet, value)} (${left(value)})` })),
  };
}

function nameOf(facet: Facet, value: string): string {
  switch (facet) {
    case 'lock':
      return lockTitles[value] ?? value;
    case 'use':
      return useTitles[value as keyof typeof useTitles];
    case 'fault':
      return faultTexts[value as FaultKind][0];
    case 'breaks':
      return breakTitles[value] ?? value;
  }
}
