// Draws a diagram as SVG markup in the site's colours. It is a string, so that a card can carry it to the review and
// into the offline copy without any drawing code in the browser.
import { clientSign, lockSign, refusedBar } from '#lib/story/shapes.ts';
import { clients, type Diagram, type DiagramBox, type DiagramView, isClient, shownFailure } from './diagram.ts';
import {
  bandHeight,
  bandPadding,
  type Coordinates,
  labelHeight,
  layOut,
  lidRadius,
  type PlacedArrow,
  type PlacedBox,
  type PlacedGroup,
  type Rect,
  rimsOf,
  width,
} from './layout.ts';
import { fontSize, lineHeight, markWidth, widthOf } from './wrap.ts';

type Attributes = Readonly<Record<string, string | number>>;

const ink = 'var(--ink)';
const muted = 'var(--muted)';
const paper = 'var(--paper)';
const green = 'var(--right)';
const checkBand: Attributes = { fill: 'var(--right-soft)', stroke: green, 'stroke-width': 1.5 };
const dashed: Attributes = { fill: 'none', 'stroke-dasharray': '4 3' };
const bold: Attributes = { 'font-weight': 600 };
const baseline = 12.5;

const short = (value: string | number): string | number => (typeof value === 'number' ? +value.toFixed(1) : value);
const escaped = (text: string): string => text.replace(/[&<>]/g, (sign) => `&#${sign.codePointAt(0)};`);

function tag(name: string, attributes: Attributes, inside = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${short(value)}"`);
  return `<${name}${written.join('')}>${inside}</${name}>`;
}

const rect = ({ left, right, top, bottom }: Rect, more: Attributes): string =>
  tag('rect', { x: left, y: top, width: right - left, height: bottom - top, rx: 3, ...more });

const path = (steps: readonly (string | number)[], more: Attributes): string =>
  tag('path', { d: steps.map(short).join(' '), fill: 'none', ...more });

const disc = ({ x, y }: Coordinates, fill: string): string => tag('circle', { cx: x, cy: y, r: 8, fill });

const badge = (at: Coordinates, sign: string | number, fill: string): string =>
  disc(at, fill) + tag('text', { x: at.x, y: at.y + 4.3, fill: paper, 'font-size': 12, ...bold }, String(sign));

const tick = (at: Coordinates): string =>
  disc(at, green) + path(['M', at.x - 4, at.y, 'l3 3 5 -6'], { stroke: paper, 'stroke-width': 1.8 });

/** Centred lines. `mark` goes before the first one. */
type Block = {
  readonly lines: readonly string[];
  readonly at: Coordinates;
  readonly style?: Attributes;
  readonly mark?: ((at: Coordinates) => string) | undefined;
  readonly isBlank?: boolean;
};

function boundsOf({ lines, at, mark }: Block, padding: number): Rect {
  const half = Math.max(...lines.map((line, row) => widthOf(line) + (mark && row === 0 ? markWidth : 0))) / 2 + padding;
  return { left: at.x - half, right: at.x + half, top: at.y, bottom: at.y + lines.length * lineHeight };
}

function write(block: Block, view: DiagramView): string {
  const { lines, at, style, mark, isBlank } = block;
  if (lines.length === 0) return '';
  const bounds = boundsOf(block, 4);
  const outline = rect({ ...bounds, top: bounds.top - 1, bottom: bounds.bottom + 1 }, { ...dashed, stroke: ink });
  if (isBlank && view === 'question') {
    return (
      outline +
      write({ lines: ['?'], at: { x: at.x, y: (at.y + bounds.bottom - lineHeight) / 2 }, style: bold, mark }, view)
    );
  }
  const written = lines.map((line, row) => {
    const y = at.y + row * lineHeight;
    const indent = mark && row === 0 ? markWidth : 0;
    const before = mark && indent ? mark({ x: at.x - (widthOf(line) + indent) / 2 + 8, y: y + lineHeight / 2 }) : '';
    return before + (line && tag('text', { x: at.x + indent / 2, y: y + baseline, ...style }, escaped(line)));
  });
  return (isBlank && view === 'answer' ? outline : '') + written.join('');
}

const hueOf = (box: DiagramBox | undefined): string | undefined => {
  const client = isClient(box?.look) ? box.look : box?.of;
  return client && `--client-${client}`;
};

const stamp = ({ x, y }: Coordinates, outline: string, more: Attributes, quarterTurns = 0): string =>
  path([outline], { transform: `translate(${short(x)} ${short(y)}) rotate(${90 * quarterTurns})`, ...more });

/** The padlock or the client's sign, which goes before the name. */
function signOf({ look }: DiagramBox, colour: string): Block['mark'] {
  if (look === 'lock') return (at) => stamp(at, lockSign, { stroke: colour, 'stroke-width': 1.5, 'data-sign': look });
  return isClient(look)
    ? (at) => stamp(at, clientSign(clients.indexOf(look)), { fill: colour, 'data-sign': look })
    : undefined;
}

/** The outline of a box, or of the band at its foot. A store's is a cylinder, which a band shares without the lid. */
function outlineOf({ look }: DiagramBox, frame: Rect, more: Attributes, hasLid: boolean): string {
  if (look !== 'store') return rect(frame, { rx: look === 'state' ? 16 : 3, ...more });
  const { left, right, top, bottom } = frame;
  const arc = (x: number, y: number, sweep: 0 | 1) => ['A', (right - left) / 2, lidRadius, 0, 0, sweep, x, y];
  const rim = hasLid ? top + lidRadius : top - lidRadius + 1;
  const foot = bottom - lidRadius;
  const body = ['M', left, rim, 'V', foot, ...arc(right, foot, 0), 'V', rim, ...arc(left, rim, hasLid ? 0 : 1)];
  return path([...body, ...(hasLid ? arc(right, rim, 0) : [])], more);
}

function drawBox({ box, rect: frame, text }: PlacedBox, view: DiagramView, asksWhere: boolean): string {
  const check = view === 'question' && box.blank === 'where' ? [] : text.check;
  const [lid, foot] = rimsOf(box);
  const x = (frame.left + frame.right) / 2;
  const bandTop = frame.bottom - foot - bandHeight(check);
  const y = (frame.top + lid + bandTop - (text.name.length + text.note.length) * lineHeight) / 2;
  const hue = hueOf(box);
  const colours = hue ? { fill: `var(${hue}-soft)`, stroke: `var(${hue})` } : { fill: 'var(--raised)', stroke: muted };
  const sign = signOf(box, hue ? colours.stroke : ink);
  const noteAt = { x, y: y + text.name.length * lineHeight + 1 };
  const isCheckBlank = box.blank === 'check' || box.blank === 'where';
  return [
    box.look === 'words' ? '' : outlineOf(box, frame, { ...colours, 'data-box': box.look ?? '' }, true),
    write({ lines: text.name, at: { x, y }, style: bold, mark: sign, isBlank: box.blank === 'name' }, view),
    write({ lines: text.note, at: noteAt, isBlank: box.blank === 'note' }, view),
    check.length > 0 ? outlineOf(box, { ...frame, top: bandTop }, checkBand, false) : '',
    write({ lines: check, at: { x, y: bandTop + bandPadding }, mark: tick, isBlank: isCheckBlank }, view),
    asksWhere && check.length === 0 ? badge({ x: frame.right - 11, y: frame.top + lid + 11 }, '?', green) : '',
  ].join('');
}

/** The name is in a corner, where arrows are rare. */
function drawGroup({ group: { name, blank }, rect: frame }: PlacedGroup, view: DiagramView): string {
  const at = { x: frame.left + 9 + widthOf(name) / 2, y: frame.bottom - lineHeight - 4 };
  return (
    rect(frame, { ...dashed, rx: 6, stroke: muted }) + write({ lines: [name], at, isBlank: blank === 'name' }, view)
  );
}

/** An upright line leaves room for its label. It ends in a head or, if it fails, at a bar before its box. */
function drawLine({ start, end, text, labelAt }: PlacedArrow, colour: string, fails: boolean): string {
  const dx = Math.sign(end.x - start.x);
  const dy = Math.sign(end.y - start.y);
  const back = (length: number): readonly [number, number] => [end.x - dx * length, end.y - dy * length];
  const edges = [labelAt.y - 2, labelAt.y + labelHeight(text) + 2];
  const [before = 0, after = 0] = dy > 0 ? edges : edges.toReversed();
  const gap = dy !== 0 && labelHeight(text) > 0 ? ['V', before, 'M', start.x, after] : [];
  const line = path(['M', start.x, start.y, ...gap, 'L', ...back(7)], { stroke: colour, 'data-arrow': '' });
  const [x, y] = back(7);
  if (fails) return line + stamp({ x, y }, refusedBar, { stroke: colour, 'stroke-width': 3 }, dx);
  return (
    line + path(['M', ...back(0.5), 'L', x - dy * 4.5, y - dx * 4.5, x + dy * 4.5, y + dx * 4.5], { fill: colour })
  );
}

function drawArrow(placed: PlacedArrow, diagram: Diagram, view: DiagramView): string {
  const { arrow, text, labelAt } = placed;
  const { x, y } = labelAt;
  if (view === 'question' && arrow.blank === 'arrow') {
    return write({ lines: text.label, at: labelAt, isBlank: true }, view);
  }
  const hue = hueOf(diagram.boxes[arrow.from]) ?? hueOf(diagram.boxes[arrow.to]);
  const colour = hue ? `var(${hue})` : ink;
  const { step } = arrow;
  const mark = step === undefined ? undefined : (at: Coordinates) => badge(at, step, colour);
  const failure = shownFailure(diagram, arrow, view);
  const fails = failure === arrow.fails ? text.fails : failure ? [failure] : [];
  const under = y + text.label.length * lineHeight;
  const check = { lines: text.check, at: { x, y: under + bandPadding }, mark: tick, isBlank: arrow.blank === 'check' };
  const band = { ...boundsOf(check, 8), top: under + 1, bottom: under + bandHeight(text.check) - 1 };
  return [
    tag('g', { 'stroke-width': 1.5 }, drawLine({ ...placed, text: { ...text, fails } }, colour, failure !== undefined)),
    write({ lines: text.label, at: labelAt, mark, isBlank: arrow.blank === 'label' || arrow.blank === 'arrow' }, view),
    text.check.length > 0 ? rect(band, checkBand) : '',
    write(check, view),
    write({ lines: fails, at: { x, y: under + bandHeight(text.check) }, style: bold }, view),
  ].join('');
}

/** All views of a diagram have the same size, so nothing moves when a blank is filled in. */
export function svgOf(diagram: Diagram, view: DiagramView): string {
  const { height, boxes, groups, arrows } = layOut(diagram);
  const asksWhere = view === 'question' && boxes.some(({ box }) => box.blank === 'where');
  const parts = [
    ...groups.map((group) => drawGroup(group, view)),
    ...boxes.map((box) => drawBox(box, view, asksWhere)),
    ...arrows.map((arrow) => drawArrow(arrow, diagram, view)),
  ];
  const viewBox = `-1 -1 ${width + 2} ${height + 2}`;
  const text = { 'font-size': fontSize, 'text-anchor': 'middle', 'text-rendering': 'geometricPrecision', fill: ink };
  return tag('svg', { viewBox, 'aria-hidden': 'true', ...text }, parts.join(''));
}
