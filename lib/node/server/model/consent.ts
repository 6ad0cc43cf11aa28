// Whether the site has a language model, and whether a learner lets it read their words.
import 'server-only';
import * as z from 'zod';
import { type LanguageModel, languageModelOf } from '#lib/node/model/model.ts';
import { currentModelSettings } from '#lib/node/settings/model-settings.ts';
import { transact } from '#lib/node/store/database.ts';
import { hasPassed } from '#lib/node/store/site/passed-models.ts';
import { findConsent, updateConsent } from '#lib/node/store/users.ts';
import type { OfferedModel } from '#lib/practice/model/service.ts';
import { action } from '../session/action.ts';

/** Asked each time, so that new settings and their check take effect without a restart. */
async function passedModel(): Promise<LanguageModel | null> {
  const settings = currentModelSettings();
  const model = settings && languageModelOf(settings);
  return model && (await hasPassed(model.id)) ? model : null;
}

/** All that a page may know. `userId` is null for a visitor. */
export async function offeredModel(userId: string | null): Promise<OfferedModel | null> {
  const model = await passedModel();
  if (!model) return null;
  const { id, name, baseUrl } = model;
  return { id, name, host: new URL(baseUrl).host, isAllowed: userId ? await findConsent(userId, id) : null };
}

export async function allowedModel(userId: string): Promise<LanguageModel | null> {
  const model = await passedModel();
  return model && (await findConsent(userId, model.id)) ? model : null;
}

/** It names the model that the learner was shown, since the settings may have changed. */
export const saveConsent = action(
  z.strictObject({ modelId: z.hex().length(32), isAllowed: z.boolean() }),
  async (viewer, { modelId, isAllowed }) => {
    await transact(viewer.id, (tx) => updateConsent(tx, modelId, isAllowed));
    return { kind: 'saved' } as const;
  },
);
