// Which parameters schedule the learner's cards, and what personal ones have changed.
import type { ReactNode } from 'react';
import { percent, shortDate } from '#components/ui/figures.ts';
import { type Fit, minReviews, sampleInterval } from '#lib/cards/stats/fit.ts';
import { dateAt, type LocalDay } from '#lib/day.ts';
import { counted } from '#lib/in-words.ts';
import { type ChangeParameters, FitButtons } from './fit-buttons.tsx';
import { Section } from './section.tsx';
import { Folded } from './table.tsx';

function explanationOf(fit: Fit | null): string {
  if (fit) {
    const gain = 1 - fit.lossAfter / fit.lossBefore;
    const error = `${gain < 0.01 ? 'slightly' : percent(gain)} less error`;
    const interval = `${counted(sampleInterval(fit.weights), 'day')} (standard: ${sampleInterval(null)})`;
    return `It predicted your latest grades with ${error}. A new card that you know three times returns in about ${interval}.`;
  }
  return 'A schedule that is fitted to your grades brings cards back sooner or later, as your memory needs. You can go back.';
}

export function Parameters({
  fit,
  reviews,
  today,
  change,
}: {
  fit: Fit | null;
  reviews: number;
  today: LocalDay;
  change: ChangeParameters;
}): ReactNode {
  if (!fit && reviews < minReviews) {
    return (
      <div id="parameters" className="mt-8">
        <Folded summary="How your cards are scheduled">
          <p className="pb-3">
            {`They follow the standard schedule. Once you have given ${minReviews} answers, you can have it adjusted here to how quickly you forget.`}
          </p>
        </Folded>
      </div>
    );
  }
  const finding = fit
    ? `Your cards follow a personal schedule, fitted on ${shortDate(dateAt(fit.at, today.zone), today.date)}.`
    : 'Your cards follow the standard schedule.';
  return (
    <Section id="parameters" title="Your schedule" finding={finding}>
      <p>{explanationOf(fit)}</p>
      <FitButtons isPersonal={fit !== null} change={change} />
    </Section>
  );
}
