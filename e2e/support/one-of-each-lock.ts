// Demos of the same lock have the same parts, so slow checks run on one demo for each lock.
import { scenarios } from '#content/scenarios/index.ts';

export const oneOfEachLock = scenarios.filter(
  ({ backend }, index) => index === scenarios.findIndex((other) => other.backend === backend),
);
