// Earlier releases read and write one code for each exercise, in ExerciseWork. What they write there counts as one more
// draft, and what they read there is the newest draft.
import 'server-only';
import { exercises } from '#content/exercises/index.ts';
import type { Owner, Transaction } from '#lib/node/store/database.ts';
import { listDrafts, saveDrafts } from '#lib/node/store/drafts.ts';
import { findCodeDraft, saveCodeDraft } from '#lib/node/store/exercise-work.ts';
import { type CodeDraft, ownLockId } from '#lib/practice/code/result.ts';
import { codeDraftName, releasedCodeRow } from '#lib/sync/code-draft.ts';
import type { NamedDraft } from '#lib/sync/draft.ts';
import { storableSource } from './exercises.ts';

const exerciseByName = new Map([ownLockId, ...exercises.map(({ id }) => id)].map((id) => [codeDraftName(id), id]));

const draftsNamed = async (owner: Owner, name: string): Promise<readonly NamedDraft[]> =>
  (await listDrafts(owner, name)).filter((row) => row.name === name);

const sourceIn = ({ value }: NamedDraft): string | undefined =>
  storableSource.safeParse(JSON.parse(value ?? 'null')?.source).data;

/** The row for this code, unless a draft has it already or the learner has deleted it. */
export async function missingCode(
  owner: Owner,
  exercise: string,
  code: CodeDraft | null,
): Promise<readonly NamedDraft[]> {
  if (!code?.source) return [];
  const row = releasedCodeRow(exercise, code.source, code.at);
  const isSame = (one: NamedDraft): boolean => (one.value === null ? one.at === row.at : sourceIn(one) === code.source);
  return (await draftsNamed(owner, row.name)).some(isSame) ? [] : [row];
}

/** The code with this draft name that only ExerciseWork has. */
export async function releasedCode(owner: Owner, name = ''): Promise<readonly NamedDraft[]> {
  const exercise = exerciseByName.get(name);
  if (!exercise) return [];
  const missing = await missingCode(owner, exercise, await findCodeDraft(owner, exercise));
  // A save between the two reads would make the code before it seem missing.
  return missing[0] && missing[0].at === (await findCodeDraft(owner, exercise))?.at ? missing : [];
}

/** Runs `save`, which changes the drafts with this name. If they are code, ExerciseWork gets the newest. */
export async function mirroringCode<Result>(
  tx: Transaction,
  name: string,
  save: () => Promise<Result>,
): Promise<Result> {
  const exercise = exerciseByName.get(name);
  if (!exercise) return save();
  await saveDrafts(tx, await releasedCode(tx, name));
  const result = await save();
  const [newest] = (await draftsNamed(tx, name)).filter(sourceIn).toSorted((one, two) => two.at - one.at);
  const source = (newest && sourceIn(newest)) ?? null;
  await saveCodeDraft(tx, exercise, { source, at: newest?.at ?? Date.now() }, false);
  return result;
}
