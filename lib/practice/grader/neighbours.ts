// Finds the labelled phrasings that are most like a passage: cosine similarity, with rare words counting more.
import type { Features } from './regression.ts';

export type Phrasing = { readonly name: string; readonly features: Features };

/** For each name, the similarity of its nearest phrasing, from 0 to 1. */
export type Nearest = (features: Features) => ReadonlyMap<string, number>;

export function indexPhrasings(phrasings: readonly Phrasing[]): Nearest {
  const count = phrasings.length;
  const index = new Map<string, number[]>();
  phrasings.forEach(({ features }, at) => {
    for (const feature of features.keys()) {
      if (!index.has(feature)) index.set(feature, []);
      index.get(feature)!.push(at);
    }
  });
  const square = (feature: string, value: number) =>
    (value * Math.log(count / (2 + (index.get(feature)?.length ?? 0)))) ** 2;
  const lengthOf = (features: Features) =>
    Math.sqrt([...features].reduce((sum, [feature, value]) => sum + square(feature, value), 0));
  const known = phrasings.map(({ name, features }) => ({ name, length: lengthOf(features) }));
  return (features) => {
    const products = new Float64Array(known.length);
    for (const [feature, value] of features) {
      const product = square(feature, value);
      for (const at of index.get(feature) ?? []) products[at]! += product;
    }
    const own = lengthOf(features);
    const nearest = new Map<string, number>();
    known.forEach(({ name, length }, at) => {
      const similarity = products[at]! / (own * length);
      if (similarity > (nearest.get(name) ?? 0)) nearest.set(name, similarity);
    });
    return nearest;
  };
}
