// The reader's place in a lesson, on its way to a phone. Passages go by their index, so that the QR code stays small.
import 'server-only';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import type { CarriedPlace } from '#lib/sync/phone.ts';

type Position = readonly [slug: string, first: number, passage: number, offset: number];

const anchorsOf = (slug: string): readonly string[] => lessonBySlug(slug)?.passages.map(({ anchor }) => anchor) ?? [];

function positionOf(place: CarriedPlace | null): Position | null {
  const [, slug = '', first = ''] = /^\/lessons\/(\S+) (.+)$/.exec(place?.page ?? '') ?? [];
  const anchors = anchorsOf(slug);
  if (!place || !anchors.includes(first) || !anchors.includes(place.heading)) return null;
  return [slug, anchors.indexOf(first), anchors.indexOf(place.heading), place.offset];
}

/** Empty for a place that the course does not have. */
export const packPlace = (place: CarriedPlace | null): string => positionOf(place)?.join('_') ?? '';

/** Null if the phone's own place stays: it is further in the same lesson, or in another one that is `underWay`. */
export function unpackPlace(packed: string, onPhone: CarriedPlace | null, underWay?: string): CarriedPlace | null {
  const [slug = '', ...numbers] = packed.split('_');
  const [first = -1, passage = -1, offset = 0] = numbers.map(Number);
  const { [first]: start, [passage]: heading } = anchorsOf(slug);
  if (!start || !heading) return null;
  const own = positionOf(onPhone);
  if (own) {
    const [ownSlug, , ownPassage, ownOffset] = own;
    if (ownSlug === slug ? (ownPassage - passage || ownOffset - offset) > 0 : ownSlug === underWay) return null;
  }
  return { page: `/lessons/${slug} ${start}`, heading, offset };
}
