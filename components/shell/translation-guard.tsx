'use client';
import { useLayoutEffect } from 'react';
import { guardTranslatedPage } from '#lib/browser/translation/guard.ts';

const onHydrated = typeof document === 'undefined' ? null : guardTranslatedPage();

/** Must be first in the page, so that React loads this file before it hydrates any text. */
export function TranslationGuard(): null {
  useLayoutEffect(() => onHydrated?.(), []);
  return null;
}
