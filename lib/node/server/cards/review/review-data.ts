// Everything that the review shows to the viewer of this request.
import 'server-only';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import { recallTable } from '#lib/node/course/cards.ts';
import type { Query } from '#lib/query.ts';
import { viewer } from '../../session/viewer.ts';
import { learnerDay } from '../../session/zone.ts';
import { loadExtras } from './card-extras.ts';
import { loadStudy } from './study.ts';

export async function reviewData(query: Query): Promise<ReviewData> {
  const who = await viewer();
  const now = Date.now();
  const today = await learnerDay(now);
  const study = who && (await loadStudy(who.id, query, today));
  if (!who || !study?.inDeck) return { kind: 'empty', starter: recallTable().map(({ id }) => id) };
  return { kind: 'cards', viewerId: who.id, now, today, ...study, ...(await loadExtras(who.id, study.cards)) };
}
