// What the learner remembers of a history. It comes only from what they did and saw, and knows no rule for merging.
import type { ShownStep } from '#lib/plan/shown.ts';
import type { Device } from './device.fixture.ts';

/** Each text ends in a label of its own, such as `note#12`. */
export const labelsIn = (text: string): string[] => text.match(/[a-z]+#\d+/g) ?? [];

export class Learner {
  readonly submitted = new Set<string>();
  /** Replaced or deleted while it was on the screen. */
  readonly removed = new Set<string>();
  readonly endedSteps: (ShownStep & { at: number })[] = [];
  readonly situations = new Set<string>();
  readonly #labels = new Set<string>();
  readonly #groups = new Map<Device, Device[]>();

  /** No two texts are equal, but the one with `note#1` is a substring of the one with `note#12`. */
  compose(kind: string, number: number): string {
    let label = `${kind}#${number}`;
    while (this.#labels.has(label)) label += '0';
    this.#labels.add(label);
    return `I lock both account rows in one transaction, and retry with an idempotency key, ${label}`;
  }

  submit(text: string): void {
    for (const label of labelsIn(text)) this.submitted.add(label);
  }

  remove(text = ''): void {
    for (const label of labelsIn(text)) this.removed.add(label);
  }

  get expected(): string[] {
    return [...this.submitted].filter((label) => !this.removed.has(label));
  }

  groupOf(device: Device): Device[] {
    return this.#groups.get(device) ?? [device];
  }

  join(one: Device, other: Device): void {
    const group = [...new Set([...this.groupOf(one), ...this.groupOf(other)])];
    for (const device of group) this.#groups.set(device, group);
  }

  notice(situation: string, isThere: unknown): void {
    if (isThere) this.situations.add(situation);
  }
}
