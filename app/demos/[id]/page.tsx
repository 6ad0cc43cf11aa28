// The playground, with the reader's own run or a prepared one. The address contains the settings, the run and the
// moment, so the server renders exactly what the sender of a link saw.
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { firstSettingOf } from '#components/demo/playground/opening.ts';
import { type MatrixCell, Playground } from '#components/demo/playground/playground.tsx';
import { useCaseDemos } from '#content/scenarios/catalogue/catalogue.ts';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { experimentLink } from '#lib/demo/choices-url.ts';
import { type DemoQuery, playgroundPath } from '#lib/demo/demo-url.ts';
import { isLongRun } from '#lib/demo/long-run.ts';
import { choicesOf, type Scenario } from '#lib/lock/index.ts';
import { lessonTitles } from '#lib/node/course/lessons.ts';
import { cellOf } from '#lib/node/course/matrix/found.ts';

type Props = { params: Promise<{ id: string }>; searchParams: Promise<DemoQuery> };

export async function generateMetadata({ params, searchParams }: Props): Promise<Metadata> {
  const scenario = scenarioById((await params).id);
  if (scenario) return { title: scenario.title, description: scenario.point };
  const cell = cellOf(await searchParams);
  if (cell) return { title: `${cell.title}: ${cell.under}`, description: cell.asks };
  return { title: 'Playground', description: 'Choose a lock and a fault, then search for a run that breaks it.' };
}

function matrixCellOf(query: DemoQuery): MatrixCell | undefined {
  const cell = cellOf(query);
  if (!cell) return undefined;
  const { title, under, address: row, verdict, property } = cell;
  return { place: experimentLink(choicesOf(cell), property, null), name: `${title}: ${under}`, row, verdict };
}

/** The released list of prepared runs could be narrowed by these keys. Its address opens the first run that fits. */
function firstFittingOf({ lock, use, fault, breaks }: DemoQuery): Scenario | undefined {
  if (!(lock ?? use ?? fault ?? breaks)) return undefined;
  const useCase = Object.entries(useCaseDemos).find(([name]) => name === use)?.[1];
  return scenarios.find(({ id, backend, faults, expect }) => {
    const broken = Object.keys(expect).filter((property) => expect[property] === 'violated');
    return (
      (!lock || backend === lock) &&
      (!useCase || [...useCase.fails, ...useCase.stands].includes(id)) &&
      (!fault || faults.some(({ kind }) => kind === fault)) &&
      (!breaks || (broken.length > 0 ? broken : ['nothing']).includes(`${breaks}`))
    );
  });
}

export default async function PlaygroundPage({ params, searchParams }: Props): Promise<ReactNode> {
  const [{ id }, query] = [await params, await searchParams];
  if (id === 'scripted') redirect(`/demos/${firstFittingOf(query)?.id ?? 'playground'}`);
  const isOwn = `/demos/${id}` === playgroundPath;
  if (!isOwn && !scenarioById(id)) notFound();
  return (
    <Playground
      // The playground changes its own address, so a link to the address that it began with must still reset it.
      key={Math.random()}
      lessonTitles={lessonTitles()}
      cell={isOwn ? matrixCellOf(query) : undefined}
      waitsForBrowser={isLongRun(firstSettingOf(id), query)}
    />
  );
}
