// The three questions, with the data that the browser needs to preview the plan.
import { NewDay } from '#components/plan/new-day.tsx';
import { SetupForm } from '#components/plan/setup-form.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { isUnderWay, loadProgress } from '#lib/node/server/plan/plan.ts';
import { eveningToPlan, minutesTaken } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { defaultSettings, isOneSitting, minutesPerEvening } from '#lib/plan/settings.ts';
import { savePlan } from './actions.ts';
import { KeepChoice } from './keep-choice.tsx';

/** Not the id of any user: a visitor who has saved nothing has no progress. */
const noUser = '';

export async function Setup() {
  const who = await viewer();
  const now = Date.now();
  const day = await learnerDay(now);
  const stored = who ? await findSettings(who.id) : null;
  const suggested = defaultSettings(day.date);
  const isOver = stored?.interview != null && (stored.interview < day.date || stored.isStopped);
  const settings =
    stored && !isOver
      ? stored
      : { ...suggested, ...(stored && { level: stored.level, minutes: minutesPerEvening(stored) }) };
  const { kept = [] } = stored ?? {};
  // On the day of the interview the plan stays on that day.
  const from = who && settings.interview !== day.date ? await eveningToPlan(who.id, now, day) : { now, day };
  const found = await loadProgress(who?.id ?? noUser, from.now, from.day);
  const progress = isUnderWay(stored, day.date) ? found : { ...found, startedOn: day.date };
  return (
    <>
      <NewDay today={day} />
      <PageHeader title="When is your interview?" />
      <SetupForm
        key={day.date}
        present={{ now, today: day }}
        settings={{ interview: settings.interview, minutes: settings.minutes, level: settings.level }}
        suggested={suggested.interview ?? day.date}
        progress={progress}
        taken={who ? await minutesTaken(who.id, from.day) : 0}
        names={namesOfCourse()}
        wasOneSitting={stored !== null && !isOver && isOneSitting(stored)}
        isChange={stored !== null}
        save={savePlan}
      >
        {stored && <KeepChoice progress={progress} settings={settings} kept={kept} />}
      </SetupForm>
    </>
  );
}
