// What lessons and use cases claim is what the engine's search finds.
// @module-tag slow
import { expect, test } from 'vitest';
import { checkClaim } from '#content/scenarios/claims.fixture.ts';
import { lessons } from './course.fixture.ts';

const claims = lessons.flatMap((text) => text.claims);
const distinct = [
  ...new Map(claims.map((claim) => [[claim.scenario, claim.property, claim.is].join(), claim])).values(),
];

test.each(distinct)('$scenario: $property is $is', ({ scenario, property, is }) => {
  expect(checkClaim(scenario, property).kind).toBe(is);
});
