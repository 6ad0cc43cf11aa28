// Draws the elements of svg-tree.ts with React. They need no keys, because the picture is always replaced as a whole.
import { createElement, Fragment, type ReactNode } from 'react';
import type { El } from '#lib/timeline/svg-tree.ts';

export function Svg({ of }: { of: readonly El[] }) {
  return createElement(Fragment, null, ...of.map(drawn));
}

function drawn(node: El | string): ReactNode {
  return typeof node === 'string' ? node : createElement(node.tag, node.attributes, ...node.inside.map(drawn));
}
