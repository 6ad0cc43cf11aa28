// Sends pictures that are pasted, dropped or chosen, and writes their Markdown at the caret.
import { type DOMAttributes, type RefObject, useState } from 'react';
import { flushSync } from 'react-dom';
import { unlessRefused } from '#lib/browser/outbox/watch-posts.ts';
import { maxPictureBytes, type PictureResult, pictureRefusals } from '#lib/cards/picture.ts';
import type { CardFields } from './use-card-draft.ts';

type Name = 'front' | 'back';

type Pictures = {
  readonly isSending: boolean;
  readonly status: string | null;
  readonly dismiss: () => void;
  readonly add: (name: Name, files: readonly File[]) => void;
  readonly handlersOf: (name: Name) => DOMAttributes<HTMLTextAreaElement>;
};

const timeoutMs = 120_000;
const unanswered = 'Not added: the server did not answer. Add the picture again.';

/** Null if the server does not answer. */
async function send(viewerId: string, body: File): Promise<PictureResult | null> {
  if (body.size > maxPictureBytes) return { kind: 'too-large' };
  const address = `/api/media?${new URLSearchParams({ viewerId })}`;
  return fetch(address, { method: 'POST', body, signal: AbortSignal.timeout(timeoutMs) })
    .then((response) => {
      // A proxy may have a lower limit, and does not answer in JSON.
      if (response.status === 413) return { kind: 'too-large' };
      return response.status < 429 ? response.json() : null;
    })
    .catch(() => null);
}

export function usePictures(
  viewerId: string,
  fields: Readonly<Record<Name, RefObject<HTMLTextAreaElement | null>>>,
  change: (changed: Partial<CardFields>) => void,
): Pictures {
  const [sending, setSending] = useState(0);
  const [trouble, setTrouble] = useState<string | null>(null);

  function insert(name: Name, address: string): void {
    const field = fields[name].current;
    if (!field) return;
    const before = field.value.slice(0, field.selectionEnd);
    const after = field.value.slice(field.selectionEnd);
    const head = `${before}${/[^\n]$/.test(before) ? '\n' : ''}![](${address})\n`;
    flushSync(() => change({ [name]: head + after.replace(/^\n/, '') }));
    field.setSelectionRange(head.length, head.length);
  }

  async function add(name: Name, files: readonly File[]): Promise<void> {
    setTrouble(null);
    setSending((count) => count + 1);
    for (const file of files) {
      const result = await send(viewerId, file);
      if (result?.kind === 'saved') insert(name, result.address);
      else setTrouble(unlessRefused(result ? pictureRefusals[result.kind] : unanswered));
    }
    setSending((count) => count - 1);
  }

  function take(name: Name, event: { preventDefault(): void }, { files, types }: DataTransfer): void {
    // Office programs copy text together with a picture of it.
    if (
      files.length === 0 ||
      (types.includes('text/plain') && types.includes('text/html') && !types.includes('text/uri-list'))
    )
      return;
    event.preventDefault();
    void add(name, [...files]);
  }

  return {
    isSending: sending > 0,
    status: sending > 0 ? 'Adding the picture…' : trouble,
    dismiss: () => setTrouble(null),
    add,
    handlersOf: (name) => ({
      onPaste: (event) => take(name, event, event.clipboardData),
      onDrop: (event) => take(name, event, event.dataTransfer),
    }),
  };
}
