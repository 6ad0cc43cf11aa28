// Diagrams on a phone: each can be read whole, and a card asks to complete it.
import { expect } from '@playwright/test';
import { answerDiagrams } from '#content/diagrams/answers.ts';
import { lessonDiagrams } from '#content/diagrams/lessons/index.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import { cardButton } from '../../support/answers/card.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 } });

/** Puts each drawing into the place of a real one, and lists what cannot be read. Runs in the browser. */
async function faultsOf(place: Element, drawings: readonly (readonly [string, string])[]): Promise<readonly string[]> {
  await document.fonts.ready;
  const all = <T extends Element>(selector: string): T[] => [...place.querySelectorAll<T>(selector)];
  const rectOf = (element: Element, inset = 0): DOMRect => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return new DOMRect(x + inset, y + inset, width - 2 * inset, height - 2 * inset);
  };
  const meet = (a: DOMRect, b: DOMRect) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const holds = (a: DOMRect, b: DOMRect) =>
    a.left <= b.left && b.right <= a.right && a.top <= b.top && b.bottom <= a.bottom;
  const pointsOf = (line: SVGPathElement): DOMRect[] =>
    Array.from({ length: line.getTotalLength() / 3 }, (_, at) => {
      const { x, y } = line.getPointAtLength(3 * at + 2).matrixTransform(line.getScreenCTM()!);
      return new DOMRect(x, y);
    });
  return drawings.flatMap(([name, svg]) => {
    place.innerHTML = svg;
    const frame = rectOf(place);
    const boxes = all('[data-box]').map((box) => rectOf(box, 1));
    const points = all<SVGPathElement>('[data-arrow]').flatMap(pointsOf);
    const labels = all<SVGGraphicsElement>('text:not(circle + [font-size]), circle');
    const rects = labels.map((label) => rectOf(label, 1));
    const faults = labels.flatMap((label, at) => {
      const rect = rects[at]!;
      const size = Number.parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM()!.a;
      const found = {
        'is too small': size < 12,
        'is cut off': !holds(frame, rect),
        'crosses the edge of a box': boxes.some((box) => meet(box, rect) && !holds(box, rect)),
        'overlaps another label': rects.some((other) => other !== rect && meet(other, rect)),
        'is under an arrow': points.some((point) => meet(rect, point)),
      };
      return Object.entries(found).flatMap(([fault, is]) => (is ? `“${label.textContent}” ${fault}` : []));
    });
    if (points.some((point) => boxes.some((box) => meet(box, point)))) faults.push('an arrow runs through a box');
    if (document.documentElement.scrollWidth > innerWidth) faults.push('the page scrolls sideways');
    return faults.map((fault) => `${name}: ${fault}`);
  });
}

test('no diagram has a label that is small, cut off or covered', async ({ page }) => {
  const drawings = [...Object.entries(lessonDiagrams), ...Object.entries(answerDiagrams)].flatMap(([id, diagram]) =>
    (['question', 'answer'] as const).map((view) => [`${id}, ${view}`, svgOf(diagram, view)] as const),
  );
  await page.goto('/lessons/sealing', { waitUntil: 'networkidle' });
  expect(await page.locator('figure > [data-diagram]').evaluate(faultsOf, drawings)).toEqual([]);
});

test('a card fills in its diagram with the answer, on its page and in the review', async ({ page }) => {
  const blank = /Check at Accounts: \(blank\)/;
  const filled = /Check at Accounts: debit only if/;
  await page.goto('/practice/transfer/model');
  const picture = page.getByRole('img', { name: /^Diagram/ }).first();
  await expect(picture).toHaveAccessibleName(blank);
  await page.getByText('Complete the diagram').click();
  await expect(picture).toHaveAccessibleName(filled);
  await page.getByRole('button', { name: /^Keep/ }).click();
  await expect(page.getByText('In your cards', { exact: true })).toBeVisible();

  await page.goto('/review?state=new');
  await expect(picture).toHaveAccessibleName(blank);
  await cardButton(page, 'show').click();
  await expect(picture).toHaveAccessibleName(filled);
  const answer = (await page.getByText(/^Debit with/).boundingBox())!;
  const grade = (await cardButton(page, 'missed').boundingBox())!;
  expect(answer.y + answer.height).toBeLessThan(grade.y);
});
