// Whether another device has finished the step of this page, also if its tab was left open until a later day.
import { useEffect, useState } from 'react';
import { useEvening, usePageStep } from '#lib/browser/evening.ts';
import { fetchJson } from '#lib/browser/offline/fetch-json.ts';
import { indexOfStep, type ShownEvening } from '#lib/plan/shown.ts';

export function useIsStepDone(): boolean {
  const evening = useEvening();
  const step = usePageStep();
  const [ends] = useState(evening?.ends);
  const [past, setPast] = useState<ShownEvening | null>(null);
  const isPast = evening?.ends !== ends;
  useEffect(() => {
    if (isPast && ends) void fetchJson<ShownEvening>(`/api/tonight?at=${ends - 1}`).then(setPast);
  }, [isPast, ends]);
  return [evening, past].some((one) => one && step && one.steps[indexOfStep(one, step)]?.state === 'done');
}
