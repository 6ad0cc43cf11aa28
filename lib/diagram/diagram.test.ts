import { expect, test } from 'vitest';
import { lockSign, refusedBar } from '#lib/story/shapes.ts';
import { describe } from './describe.ts';
import type { Diagram } from './diagram.ts';
import { svgOf } from './svg.ts';
import { wrap } from './wrap.ts';

const diagram: Diagram = {
  title: 'a late write',
  caption: 'The store checks.',
  rows: ['a b', 'store'],
  boxes: {
    a: { name: 'A', note: 'paused' },
    b: { name: 'B' },
    store: { name: 'Store', check: 'token is new', blank: 'where' },
  },
  arrows: [
    { step: 2, from: 'a', to: 'store', label: 'writes 34', fails: '34 < 35' },
    { step: 1, from: 'b', to: 'store', label: 'writes 35' },
  ],
};

test('the words name the boxes, the check, and the arrows in the order of their steps', () => {
  expect(describe(diagram, 'whole').split('\n')).toEqual([
    'Diagram: a late write.',
    'A: paused.',
    'B.',
    'Store.',
    'Check at Store: token is new.',
    'Step 1, from B to Store: writes 35.',
    'Step 2, from A to Store: writes 34, 34 < 35.',
  ]);
});

test.each([svgOf, describe])('a question for the place of the check shows neither it nor its effect', (show) => {
  expect(show(diagram, 'answer')).toMatch(/token is new[\s\S]*34 (<|&#60;) 35/);
  expect(show(diagram, 'question')).not.toMatch(/token is new|Check at|34 (<|&#60;) 35/);
});

test('a client has its sign, a lock has a padlock, and a store is a cylinder', () => {
  const boxes = {
    a: { name: 'A', look: 'a' },
    b: { name: 'B', look: 'lock' },
    store: { name: 'S', look: 'store' },
  } as const;
  const svg = svgOf({ ...diagram, boxes }, 'whole');
  expect(svg.match(/data-sign="\w+"/g)).toEqual(['data-sign="a"', 'data-sign="lock"']);
  expect(svg).toContain(lockSign);
  expect(svg).toMatch(/<path d="[^"]* A [^>]*data-box="store"/);
});

test('only an arrow that fails stops at the bar that stories use', () => {
  expect(svgOf(diagram, 'whole').split(refusedBar)).toHaveLength(2);
  expect(svgOf({ ...diagram, arrows: diagram.arrows.slice(1) }, 'whole')).not.toContain(refusedBar);
});

test('a label cannot become markup', () => {
  const boxes = { ...diagram.boxes, b: { name: '<b>&' } };
  expect(svgOf({ ...diagram, boxes }, 'whole')).toContain('>&#60;b&#62;&#38;<');
});

test.each([
  [{ arrows: [{ from: 'a', to: 'c' }] }, 'a late write: no row has "c"'],
  [{ rows: ['a b', 'store c'] }, 'a late write: there is no box "c"'],
  [{ rows: ['a b', '. store'] }, 'a late write: no straight way from a to store'],
  [{ rows: ['a', 'b', 'store'] }, 'a late write: no straight way from a to store'],
])('%j is refused', (change, message) => {
  expect(() => svgOf({ ...diagram, ...change }, 'whole')).toThrow(message);
});

test('lines are of similar length, and a number keeps its unit', () => {
  expect(wrap('the holder renews its lease', 150)).toEqual(['the holder', 'renews its lease']);
  expect(wrap('every 10 s', 55)).toEqual(['every', '10 s']);
});
