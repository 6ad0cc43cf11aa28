// The exercises on a Redis lock, in the order in which the learner meets them.
import type { Exercise } from '#lib/code/exercise.ts';
import { cacheRebuild } from './cache-rebuild.ts';
import { emailDigest } from './email-digest.ts';
import { fromScratch } from './from-scratch.ts';
import { invoiceRun } from './invoice-run.ts';
import { nightlyBackup } from './nightly-backup.ts';
import { payoutBatch } from './payout-batch.ts';
import { usualLock } from './pieces.ts';
import { programOf } from './program.ts';
import { searchIndex } from './search-index.ts';
import { stockCount } from './stock-count.ts';
import { ticketSale } from './ticket-sale.ts';
import { videoEncoder } from './video-encoder.ts';

export const exercises: readonly Exercise[] = [
  ticketSale,
  invoiceRun,
  cacheRebuild,
  payoutBatch,
  stockCount,
  emailDigest,
  nightlyBackup,
  searchIndex,
  videoEncoder,
  fromScratch,
];

/** What the page for the learner's own lock opens with. */
export const starterSource: string = programOf({
  ...usualLock,
  above: ['// Replace all of this with your own file,\n// with its imports, classes and types.', ...usualLock.above],
});
