// One demo at full width. The address contains the run and the moment, so the server renders exactly what the sender of
// the link saw.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { DemoArticle } from '#components/demo/demo-article.tsx';
import { scenarioById } from '#content/scenarios/index.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';

type Props = { params: Promise<{ id: string }>; searchParams: Promise<DemoQuery> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const scenario = scenarioById((await params).id);
  return scenario ? { title: scenario.title, description: scenario.point } : {};
}

export default async function DemoPage({ params, searchParams }: Props) {
  const scenario = scenarioById((await params).id);
  if (!scenario) notFound();
  const lesson = lessonBySlug(scenario.lesson);
  return <DemoArticle scenario={scenario} query={await searchParams} lessonTitle={lesson?.title} />;
}
