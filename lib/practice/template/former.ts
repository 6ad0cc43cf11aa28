// Choices from the templates of earlier releases, which let any lock, numbers and ways be combined. Links, drafts,
// attempts and waiting work still have them.
import { locks } from '../attack/design.ts';
import { spokenLock } from '../design/sentence.ts';
import type { Rubric } from '../rubric.ts';
import { picksIn, type TemplateChoices, typedNames } from './address.ts';
import type { BlankOption } from './whole-answer.ts';

/** In those, the site wrote the reason. */
export const isFormerTemplate = ({ because }: TemplateChoices): boolean => because === undefined;

/** The lock, the numbers and the typed words, except those that are `used`. They are shown, and never judged. */
export function unusedWordsIn(choices: TemplateChoices, used: TemplateChoices = {}): string {
  const unused = (name: string): readonly string[] =>
    picksIn(choices, name).filter((id) => !picksIn(used, name).includes(id));
  const secondsIn = (name: string): readonly string[] => unused(name).filter((text) => /^\d{1,6}(\.\d+)?$/.test(text));
  return [
    ...locks.filter((lock) => unused('lock').includes(lock)).map(spokenLock),
    ...secondsIn('ttl').map((seconds) => `a TTL of ${seconds} s`),
    ...secondsIn('heartbeat').map((seconds) => (Number(seconds) ? `a heartbeat every ${seconds} s` : 'no renewal')),
    ...typedNames.flatMap((name) => choices[name] || []),
  ].join(' · ');
}

/** Each as a whole sentence. */
export function formerWaysIn({ points }: Rubric, choices: TemplateChoices): readonly BlankOption[] {
  return points.flatMap((point) => {
    const way = point.ways.find(({ id }) => id === choices[point.id]);
    return way ? { id: way.id, says: way.says, flaw: way.flaw, point: point.id } : [];
  });
}

/** Its numbers were chosen for another design, where they may have been right. So they become words to show. */
export function openedChoices(choices: TemplateChoices): TemplateChoices {
  const { ttl = '', heartbeat = '', ...rest } = choices;
  return isFormerTemplate(choices) && (ttl || heartbeat)
    ? { ...rest, numbers: unusedWordsIn({ ttl, heartbeat }) }
    : choices;
}
