// Moves a slice of a guest's own cards. A card that the account has with another text becomes a second card, with its
// own history and note.
import 'server-only';
import { maxTags } from '#lib/cards/own-card.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { cardOfRow, findGuid, findTexts, type OwnCardRow, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { deleteRows, findSomeRows } from '#lib/node/store/whole-user/rows.ts';
import { ownCardId, secondGuidOf } from '../cards/cards.ts';
import { isSameText } from '../cards/import/match.ts';
import { renameCard } from '../cards/texts.ts';
import { firstUpTo } from './slices.ts';

/** The history of each second card is folded again. */
const perSlice = { rows: 50, characters: 500_000, secondCards: 5 };

const tagsOf = (rows: readonly OwnCardRow[]): string[] => [...new Set(rows.flatMap((row) => cardOfRow(row).tags))];

/** The next slice moves these rows, and compares them with the account's again. */
async function makeSecondCard(guest: Transaction, rows: readonly OwnCardRow[]): Promise<void> {
  let guid = secondGuidOf(rows[0]!);
  while ((await findGuid(guest, { guid })) !== null) guid = secondGuidOf({ ...rows[0]!, guid });
  for (const { id, gap } of rows) await renameCard(guest, id, ownCardId(guid, gap));
  await saveOwnRows(
    guest,
    rows.map((row) => ({ ...row, guid, id: ownCardId(guid, row.gap) })),
  );
}

/** The gaps and tags of both copies of one text. */
function joinedCopies(here: readonly OwnCardRow[], incoming: readonly OwnCardRow[]): readonly OwnCardRow[] {
  const both = [...here, ...incoming];
  const tags = JSON.stringify(tagsOf(both));
  const lesson = both.find((row) => row.lesson)?.lesson ?? null;
  const changedAt = new Date(Math.max(...both.map((row) => +row.changedAt)));
  const added = incoming.filter(({ id }) => !here.some((row) => row.id === id));
  return [...here, ...added].map((row) => ({ ...row, tags, lesson, changedAt }));
}

/** False if nothing was left to move. */
export async function moveTexts(guest: Transaction, account: Transaction): Promise<boolean> {
  const some = await findSomeRows(guest, 'OwnCard', perSlice.rows);
  if (some.length === 0) return false;
  const slice = firstUpTo(some, perSlice.characters, ({ front, back }) => front.length + back.length);
  const guids = [...new Set(slice.map(({ guid }) => guid))];
  const rows = await findTexts(guest, guids);
  const stored = await findTexts(account, guids);
  const moved: OwnCardRow[] = [];
  let secondCards = 0;
  for (const guid of guids) {
    const incoming = rows.filter((row) => row.guid === guid);
    const here = stored.filter((row) => row.guid === guid);
    if (here[0] && (!isSameText(here[0], incoming[0]!) || tagsOf([...here, ...incoming]).length > maxTags)) {
      await makeSecondCard(guest, incoming);
      secondCards += incoming.length;
      if (secondCards >= perSlice.secondCards) break;
    } else moved.push(...(here[0] ? joinedCopies(here, incoming) : incoming));
  }
  await deleteRows(guest, 'OwnCard', moved);
  await saveOwnRows(account, moved);
  return true;
}
