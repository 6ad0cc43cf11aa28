// Checks what a screen says of one design against what the picture of its attack shows.
import { expect } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { layoutFaults } from '#lib/story/story.fixture.ts';
import { attacked } from '../attack/attack.fixture.ts';
import { type Design, describeDesign, isCacheRefresh, lacksLock } from '../attack/design.ts';
import { diagramOfDesign } from './diagram.ts';
import { sentenceOfDesign } from './sentence.ts';

/** If the run's words give this reason, the sentence must have that safeguard. */
const reasons: readonly (readonly [RegExp, RegExp])[] = [
  [/is lower than|same token/, /fencing tokens/],
  [/old token still passed/, /on writes only/],
  [/its condition/, /checks a condition/],
  [/key was taken/, /second row with the same key/],
  [/had the same key/, /idempotency key/],
  [/aborted/, /transaction|row lock|advisory lock/],
  [/in the queue/, /queue|one owner/],
  [/both count/, /atomic|queue|one owner/],
  [/after its check/, /client checks/],
];

export function expectAgreement(questionId: string, design: Design): void {
  const target = targetOf(questionId);
  const sentence = sentenceOfDesign(design, target);
  const result = attacked(questionId, design);
  const shown = result.kind === 'holds' ? result.safeRun : result.kind === 'broken' ? result : null;
  const check = (value: unknown) => expect.soft(value, `${questionId}: ${result.ran} ${shown?.happened}`);
  check(sentence).toContain(diagramOfDesign(design, target).boxes.store?.check ?? 'checks nothing');
  check(result.ran).toContain(describeDesign(design));
  check(result.kind === 'unknown').toBe(lacksLock(design) || isCacheRefresh(design.lock));
  if (!shown) return;
  const { happened, story, run } = shown;
  check(layoutFaults(story)).toEqual([]);
  check(story.ending.isBroken).toBe(result.kind === 'broken');
  for (const [reason, safeguard] of reasons) if (reason.test(happened)) check(sentence).toMatch(safeguard);
  if (run.choices.fence === 'reads-and-writes') check(sentence).toContain('before it reads');
  if (result.kind !== 'holds') return;
  const writes = story.arrows.filter(({ kind }) => kind === 'write');
  if (happened.includes('refused')) {
    check(sentence).not.toContain('checks nothing');
    check(story.arrows.map(({ kind }) => kind)).toContain('refused');
  }
  if (happened.includes('B waited')) check(writes[0]?.hue).toBe(0);
  if (target.property === 'no-double-effect' && writes.length > 1) {
    check(happened).toContain(`a second ${target.write}`);
    check(result.withoutLock ?? '').not.toContain(target.harm);
  }
}
