// The addresses of choice-address.ts for the server, which looks lessons up in the course.
import { lessonBySlug } from '#lib/node/content/lessons.ts';
import type { Query } from '../query.ts';
import { type Asked, askedIn } from './choice-address.ts';

export { listAddress, mostLetters, studyAddress } from './choice-address.ts';

export const fromAddress = (query: Query): Asked => askedIn(query, (slug) => lessonBySlug(slug) !== undefined);
