// The command that asks the same question again. It is part of every answer.
import { type Choices, type PropertyId, settingTexts, writeChoices } from '#lib/lock/index.ts';
import { withNamedKind } from './sql-kind.ts';

const start = 'npm run lab -- check';

/** Leaves out settings that have their usual value. */
export function commandOf(choices: Choices, property: PropertyId): string {
  const flags = writeChoices(withNamedKind(choices), 'terminal').flatMap(({ name, texts }) =>
    texts.map((text) => `--${name} ${text}`),
  );
  return [start, ...flags, `--property ${property}`].join(' ');
}

/** The flags that make this change. */
export function flagsFor(change: Partial<Choices>): string {
  return Object.entries(change)
    .flatMap(([name, value]) => {
      const { flag, write } = settingTexts[name as 'ttl'];
      return write(value as number, 'terminal').map((text) => `--${flag} ${text}`);
    })
    .join(' ');
}

/** The same as `commandOf` for a scenario of the course. */
export function commandOn(scenario: string, property: PropertyId, timing: string, states: number): string {
  return `${start} ${scenario} --property ${property} --timing ${timing} --max-states ${states}`;
}
