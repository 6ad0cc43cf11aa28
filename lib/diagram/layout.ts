// Places a diagram in the width of a phone. The author's rows decide what is where; the labels decide the heights.

import { sum } from '#lib/lists.ts';
import { type BoxGroup, type Diagram, type DiagramArrow, type DiagramBox, isClient } from './diagram.ts';
import { lineHeight, markWidth, wrap } from './wrap.ts';

export const width = 350;
export const bandPadding = 5;
/** Half the height of a cylinder's lid. */
export const lidRadius = 5;
const boxPadding = 8;
const cellGap = 10;
const framePadding = 6;
const frameFoot = lineHeight + 8;
/** The visible line on each side of an upright arrow's label. */
const stub = 21;
const maxLabelWidth = 190;

export type Coordinates = { readonly x: number; readonly y: number };
export type Rect = { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };
/** In `top` and `bottom` it has the numbers of its first and last row. */
type Area = Rect;
type Lines = readonly string[];

type BoxText = Readonly<Record<'name' | 'note' | 'check', Lines>>;
type ArrowText = Readonly<Record<'label' | 'check' | 'fails', Lines>>;
export type PlacedBox = { readonly box: DiagramBox; readonly rect: Rect; readonly text: BoxText };
export type PlacedGroup = { readonly group: BoxGroup; readonly rect: Rect };
export type PlacedArrow = {
  readonly arrow: DiagramArrow;
  readonly start: Coordinates;
  readonly end: Coordinates;
  readonly text: ArrowText;
  /** The middle of the label's top edge. */
  readonly labelAt: Coordinates;
};
export type Layout = {
  readonly height: number;
  readonly boxes: readonly PlacedBox[];
  readonly groups: readonly PlacedGroup[];
  readonly arrows: readonly PlacedArrow[];
};

export const bandHeight = (lines: Lines): number => lines.length && lines.length * lineHeight + 2 * bandPadding;

export const labelHeight = ({ label, check, fails }: ArrowText): number =>
  (label.length + fails.length) * lineHeight + bandHeight(check);

const around = (areas: readonly Area[]): Area => ({
  left: Math.min(...areas.map(({ left }) => left)),
  right: Math.max(...areas.map(({ right }) => right)),
  top: Math.min(...areas.map(({ top }) => top)),
  bottom: Math.max(...areas.map(({ bottom }) => bottom)),
});

/** Finds the area of a box or a group by its key. */
function areasOf({ title, rows, isBar, boxes, groups = {} }: Diagram): (key: string) => Area {
  const areas = new Map<string, Area>();
  const areaOf = (key: string): Area => {
    const area = areas.get(key);
    if (!area) throw new Error(`${title}: no row has "${key}"`);
    return area;
  };
  const gap = isBar ? 0 : cellGap;
  for (const [row, text] of rows.entries()) {
    const cells = text.split(/\s+/).map((cell) => cell.split('*'));
    const shares = cells.map(([, share = 1]) => Number(share));
    const edge = (at: number): number => (sum(shares.slice(0, at)) / sum(shares)) * (width + gap);
    for (const [at, [key = '.']] of cells.entries()) {
      if (key === '.') continue;
      if (!boxes[key]) throw new Error(`${title}: there is no box "${key}"`);
      areas.set(key, { left: edge(at), right: edge(at + 1) - gap, top: areas.get(key)?.top ?? row, bottom: row });
    }
  }
  for (const [key, group] of Object.entries(groups)) {
    const frame = around(group.boxes.map(areaOf));
    areas.set(key, frame);
    for (const inside of group.boxes) {
      const area = areaOf(inside);
      const left = Math.max(area.left, frame.left + framePadding);
      areas.set(inside, { ...area, left, right: Math.min(area.right, frame.right - framePadding) });
    }
  }
  return areaOf;
}

/** An upright arrow is in the gap under `row`, and a level one in `row`. `x` is its middle. */
type Lane = { readonly arrow: DiagramArrow; readonly isUpright: boolean; readonly row: number; readonly x: number };
type LabelledLane = Lane & { readonly text: ArrowText };

const isParallel = (one: DiagramArrow, other: DiagramArrow): boolean =>
  [one.from, one.to].every((key) => key === other.from || key === other.to);

/** Upright arrows between the same two boxes share the width that the boxes have in common. */
function laneOf(arrow: DiagramArrow, { title, arrows }: Diagram, areaOf: (key: string) => Area): Lane {
  const from = areaOf(arrow.from);
  const to = areaOf(arrow.to);
  const left = Math.max(from.left, to.left);
  const right = Math.min(from.right, to.right);
  const top = Math.max(from.top, to.top);
  const bottom = Math.min(from.bottom, to.bottom);
  if (top <= bottom) return { arrow, isUpright: false, row: top, x: (left + right) / 2 };
  if (top - bottom > 1 || left >= right) throw new Error(`${title}: no straight way from ${arrow.from} to ${arrow.to}`);
  const parallel = arrows.filter((other) => isParallel(arrow, other));
  const x = left + ((parallel.indexOf(arrow) + 0.5) / parallel.length) * (right - left);
  return { arrow, isUpright: true, row: bottom, x };
}

/** A label may reach halfway to the next arrow, or to the next box. */
function labelled(lane: Lane, lanes: readonly Lane[], areaOf: (key: string) => Area): LabelledLane {
  const { arrow, isUpright, row, x } = lane;
  const beside = lanes.filter((other) => other !== lane && other.isUpright && other.row === row);
  const room = isUpright
    ? Math.min(2 * x, 2 * (width - x), maxLabelWidth, ...beside.map((other) => Math.abs(other.x - x)))
    : 2 * (x - Math.min(areaOf(arrow.from).right, areaOf(arrow.to).right));
  const text = {
    label: wrap(arrow.label, room - 8, arrow.step ? markWidth : 0),
    check: wrap(arrow.check, room - 8, markWidth),
    fails: wrap(arrow.fails, room - 12),
  };
  return { ...lane, text };
}

function textOf({ name, note, check, look }: DiagramBox, { left, right }: Area): BoxText {
  const room = right - left - 12;
  const sign = look === 'lock' || isClient(look) ? markWidth : 0;
  return { name: wrap(name, room * 0.96, sign), note: wrap(note, room), check: wrap(check, room, markWidth) };
}

/** What a cylinder's lid and its curved foot take from the room for text. */
export const rimsOf = ({ look }: DiagramBox): readonly [top: number, bottom: number] =>
  look === 'store' ? [2 * lidRadius - 2, lidRadius - 2] : [0, 0];

const boxHeight = (box: DiagramBox, { name, note, check }: BoxText): number =>
  (name.length + note.length) * lineHeight + 2 * boxPadding + bandHeight(check) + sum(rimsOf(box));

/** A level arrow has its label above it. */
const levelHeight = ({ text }: LabelledLane): number => labelHeight(text) + 16;

export function layOut(diagram: Diagram): Layout {
  const areaOf = areasOf(diagram);
  const bare = diagram.arrows.map((arrow) => laneOf(arrow, diagram, areaOf));
  const lanes = bare.map((lane) => labelled(lane, bare, areaOf));
  const levelWith = ({ arrow }: Lane) => lanes.filter((other) => !other.isUpright && isParallel(arrow, other.arrow));
  const boxes = Object.entries(diagram.boxes).map(([key, box]) => ({ key, box, text: textOf(box, areaOf(key)) }));
  const frames = Object.keys(diagram.groups ?? {}).map(areaOf);

  let y = 0;
  const rows = diagram.rows.map((_, row) => {
    const own = boxes.filter(({ key }) => areaOf(key).top === row && areaOf(key).bottom === row);
    const level = lanes.filter((lane) => lane.row === row && !lane.isUpright);
    const upright = lanes.filter((lane) => lane.row === row && lane.isUpright);
    const top = y + (frames.some((frame) => frame.top === row) ? framePadding : 0);
    const stacks = level.map((lane) => sum(levelWith(lane).map(levelHeight)));
    const bottom = top + Math.max(...own.map(({ box, text }) => boxHeight(box, text)), ...stacks);
    const foot = bottom + (frames.some((frame) => frame.bottom === row) ? frameFoot : 0);
    const gap = Math.max(cellGap, ...upright.map(({ text }) => labelHeight(text) + 2 * stub));
    y = foot + gap;
    return { top, bottom, foot, gap };
  });

  const rectOf = (key: string): Rect => {
    const area = areaOf(key);
    const [above, below] = diagram.groups?.[key] ? [framePadding, frameFoot] : [0, 0];
    return { ...area, top: rows[area.top]!.top - above, bottom: rows[area.bottom]!.bottom + below };
  };

  function place(lane: LabelledLane): PlacedArrow {
    const { arrow, text, x } = lane;
    const from = rectOf(arrow.from);
    const to = rectOf(arrow.to);
    const row = rows[lane.row]!;
    if (lane.isUpright) {
      const [start, end] = from.top < to.top ? [from.bottom, to.top] : [from.top, to.bottom];
      const labelAt = { x, y: row.foot + (row.gap - labelHeight(text)) / 2 };
      return { arrow, text, labelAt, start: { x, y: start }, end: { x, y: end } };
    }
    const stack = levelWith(lane);
    const above = sum(stack.slice(0, stack.indexOf(lane)).map(levelHeight));
    const top = (row.top + row.bottom - sum(stack.map(levelHeight))) / 2 + above;
    const [start, end] = from.left < to.left ? [from.right, to.left] : [from.left, to.right];
    const level = top + labelHeight(text) + 6;
    return { arrow, text, labelAt: { x, y: top + 1 }, start: { x: start, y: level }, end: { x: end, y: level } };
  }

  return {
    height: rows.at(-1)!.foot,
    boxes: boxes.map(({ key, box, text }) => ({ box, text, rect: rectOf(key) })),
    groups: Object.entries(diagram.groups ?? {}).map(([key, group]) => ({ group, rect: rectOf(key) })),
    arrows: lanes.map(place),
  };
}
