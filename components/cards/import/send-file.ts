// Sends a file to be previewed or imported. Unlike fetch, XMLHttpRequest tells how much has been sent.
import {
  type ImportChoices,
  type ImportResult,
  maxMegabytes,
  megabyte,
  refused,
  sizeLimitOf,
} from '#lib/cards/import.ts';
import { pageOriginHeader, refusalHeader } from '#lib/sync/this-site.ts';

export type Sending = { readonly file: File; readonly chosen: ImportChoices; readonly write: boolean };

/** A browser also refuses to send a file that has changed since it was chosen. */
function failureOf(status: number): string {
  if (status === 0) return 'The file was not sent. Check your connection and choose it again.';
  return status === 413
    ? 'This file is too large for this server.'
    : 'The import failed. Try again: nothing is added twice.';
}

export async function sendFile(
  { file, chosen, write }: Sending,
  signal: AbortSignal,
  onSent: (share: number) => void,
): Promise<ImportResult> {
  if (file.size > maxMegabytes.file * megabyte) {
    const start = await file
      .slice(0, 16)
      .arrayBuffer()
      .catch(() => []);
    const { bytes, message } = sizeLimitOf(new Uint8Array(start));
    if (file.size > bytes) return refused(message);
  }
  const request = new XMLHttpRequest();
  const options = Object.entries({ ...chosen, name: file.name, write }).filter(([, value]) => value !== undefined);
  request.open('POST', `/api/import?${new URLSearchParams(options.map(([name, value]) => [name, String(value)]))}`);
  request.setRequestHeader('Content-Type', 'application/octet-stream');
  request.setRequestHeader(pageOriginHeader, location.origin);
  request.responseType = 'json';
  request.upload.onprogress = ({ loaded, total }) => onSent(total > 0 ? loaded / total : 1);
  signal.onabort = () => request.abort();
  request.send(file);
  await new Promise((resolve) => request.addEventListener('loadend', resolve));
  if (signal.aborted) return refused(write ? 'Stopped. Import again to add the rest.' : 'Stopped.');
  if (request.getResponseHeader(refusalHeader)) return refused(request.response.message);
  return request.response?.kind ? request.response : refused(failureOf(request.status));
}
