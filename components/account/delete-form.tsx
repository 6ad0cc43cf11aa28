'use client';
// Deletes the user on the server, and then everything that this browser has stored about them.
import type { ReactNode } from 'react';
import { forgetCopy } from '#lib/browser/deck-copy.ts';
import { forgetMedia } from '#lib/browser/offline/media.ts';
import { themeKey } from '#lib/browser/storage/head-scripts.ts';
import { localKeys, removeKeys, writeLocal } from '#lib/browser/storage/local-store.ts';
import { AccountForm, type FormField, type Submit } from './account-form.tsx';
import { currentPasswordField } from './form-fields.ts';

const wordField: FormField = {
  label: 'Type “delete” to confirm',
  name: 'current',
  autoComplete: 'off',
  autoCapitalize: 'none',
};

async function forgetEverything(): Promise<void> {
  await Promise.all([forgetCopy(), forgetMedia()]);
  for (const key of localKeys('fencepost')) if (key !== themeKey) writeLocal(key, null);
  removeKeys('fencepost', 'sessionStorage');
}

type Props = { readonly remove: Submit; readonly viewerId: string; readonly hasPassword: boolean };

export function DeleteForm({ remove, viewerId, hasPassword }: Props): ReactNode {
  const submit: Submit = async (before, form) => {
    const state = await remove(before, form);
    if (Object.keys(state.errors).length > 0) return state;
    await forgetEverything();
    window.location.replace('/account/delete?done=1');
    return state;
  };
  return (
    <AccountForm action={submit} fields={[hasPassword ? currentPasswordField : wordField]} button="Delete everything">
      <input type="hidden" name="viewerId" value={viewerId} />
    </AccountForm>
  );
}
