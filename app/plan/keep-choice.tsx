// What the plan leaves out because there are too few evenings. A ticked box keeps an item, and the plan drops another
// rarely asked one instead.
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { planFor } from '#lib/plan/planner/plan.ts';
import type { PlanSettings, Progress } from '#lib/plan/types.ts';

export function KeepChoice({
  progress,
  settings,
  kept,
}: {
  progress: Progress;
  settings: PlanSettings;
  kept: readonly string[];
}) {
  const { leftOut, isSitting } = planFor(progress, settings);
  // A sitting is fixed. The choice still counts if the interview is put off.
  if (isSitting) return kept.map((id) => <input key={id} type="hidden" name="kept" value={id} />);
  const isOut = (id: string) => leftOut.lessons.includes(id) || leftOut.questions.includes(id);
  const names = namesOfCourse();
  const offered = [...new Set([...kept, ...leftOut.lessons, ...leftOut.questions])].filter((id) => names[id]);
  if (offered.length === 0) return null;
  return (
    <fieldset className="mt-6">
      <legend className="mb-1 text-muted">There is not enough time for everything. Keep in the plan:</legend>
      {offered.map((id) => (
        <label key={id} className="flex min-h-11 items-center gap-3">
          <input
            type="checkbox"
            name="kept"
            value={id}
            defaultChecked={kept.includes(id)}
            className="size-[1.125rem] accent-accent"
          />
          {names[id]}
          {kept.includes(id) && isOut(id) && <span className="text-muted">still no time</span>}
        </label>
      ))}
    </fieldset>
  );
}
