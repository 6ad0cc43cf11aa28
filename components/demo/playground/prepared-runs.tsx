// The choice among the prepared runs, by lesson.
import { memo, type ReactNode } from 'react';
import { scenarios } from '#content/scenarios/index.ts';
import { selectClass } from './fields.tsx';

export type LessonTitles = Readonly<Record<string, string>>;

/** An empty id is the reader's own run. */
type Props = { readonly id: string; readonly lessonTitles: LessonTitles; choose(id: string): void };

export function PreparedRuns({ id, lessonTitles, choose }: Props): ReactNode {
  return (
    // Released addresses of the list of runs have this anchor.
    <select
      id="list"
      aria-label="Prepared run"
      value={id}
      onChange={({ target }) => choose(target.value)}
      className={selectClass}
    >
      <option value="">Your own run</option>
      <Groups lessonTitles={lessonTitles} />
    </select>
  );
}

const Groups = memo(function Groups({ lessonTitles }: Pick<Props, 'lessonTitles'>): ReactNode {
  return Object.entries(lessonTitles).map(([slug, title]) => {
    const runs = scenarios.filter(({ lesson }) => lesson === slug);
    return (
      runs.length > 0 && (
        <optgroup key={slug} label={title}>
          {runs.map((run) => (
            <option key={run.id} value={run.id}>
              {run.title}
            </option>
          ))}
        </optgroup>
      )
    );
  });
});
