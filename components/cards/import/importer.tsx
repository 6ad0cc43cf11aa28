'use client';
// Choose a file, check the preview, import.
import Link from 'next/link';
import type { ChangeEvent, ReactNode } from 'react';
import { Button, buttonClass } from '#components/ui/button.tsx';
import type { CardChoice } from '#lib/cards/deck/choice.ts';
import { listAddress, studyAddress } from '#lib/cards/deck/choice-address.ts';
import { exampleNote, type ImportChoices, type ImportReport } from '#lib/cards/import.ts';
import { counted } from '#lib/in-words.ts';
import { FormatFields } from './format-fields.tsx';
import { Limits } from './limits.tsx';
import { Counts, DifferenceList, LeftOutList, ProgressCounts, Samples } from './report.tsx';
import type { Sending } from './send-file.ts';
import { type ImportState, useImport } from './use-import.ts';

/**
 * Takes a file by click, key or drop: the invisible input covers the whole area. It has no `accept`, because phones
 * then grey out .apkg.
 */
function FileField({ name, onFile }: { name: string | undefined; onFile: (file: File) => void }): ReactNode {
  function take({ target }: ChangeEvent<HTMLInputElement>): void {
    const file = target.files?.[0];
    if (file) onFile(file);
    // Otherwise choosing the same file again, after correcting it, would do nothing.
    target.value = '';
  }
  return (
    <label className="relative flex flex-wrap items-center gap-x-4 gap-y-2 rounded-[10px] border border-dashed border-read bg-sheet p-4 sm:p-7 outline-offset-2 outline-accent hover:border-ink has-focus-visible:outline-2">
      <span className={buttonClass(name ? 'quiet' : 'primary')}>Choose a file</span>
      <span className="min-w-0 text-sm wrap-anywhere text-muted">{name ?? '.apkg, .colpkg, .json, CSV or notes'}</span>
      <input type="file" title="" onChange={take} className="absolute inset-0 size-full cursor-pointer opacity-0" />
    </label>
  );
}

type Props = { state: ImportState; send: (sending: Sending) => void };

const isStored = ({ write, sent, failure }: ImportState): boolean => write && sent === null && !failure;
const changedIn = ({ report }: ImportState): number => (report ? report.added + report.updated : 0);
const hasNews = (report: ImportReport): boolean =>
  [report.added, report.updated, ...(report.progress ? [report.media, ...Object.values(report.progress)] : [])].some(
    Boolean,
  );
const focus = (link: HTMLAnchorElement | null): void => link?.focus();

/** On a phone, the lists that say more are below the screen's edge. */
function warningOf({ replaced, keptBoth, omitted }: ImportReport, isDone: boolean): string {
  const warnings = [
    replaced.count > 0 && ` ${isDone ? 'Replaced' : 'Replaces'} ${counted(replaced.count, 'text')} of yours.`,
    keptBoth.count > 0 && ` ${isDone ? 'Kept' : 'Keeps'} both versions of ${counted(keptBoth.count, 'text')}.`,
    omitted.length > 0 && ` Some parts ${isDone ? 'were' : 'are'} left out.`,
  ];
  return warnings.filter(Boolean).join('');
}

function statusOf(state: ImportState): string {
  const { sent, write, failure, report } = state;
  if (sent !== null) return write ? 'Importing…' : 'Reading…';
  if (failure || !report) return failure ?? '';
  if (!write && report.format?.separatorLooksWrong) return 'The rows do not look like cards. Check the separator.';
  const warning = warningOf(report, write);
  const nothing = warning ? `Nothing to import.${warning}` : 'Nothing new in this file.';
  if (report.progress) {
    if (!hasNews(report)) return nothing;
    return (write ? 'Your progress is imported.' : 'Ready to add to what you have here.') + warning;
  }
  const counts = Object.entries({ card: changedIn(state), grade: report.reviews, 'media file': report.media });
  const parts = counts.flatMap(([thing, count]) => (count > 0 ? counted(count, thing) : []));
  if (changedIn(state) > 0) return `${write ? 'Imported' : 'Ready:'} ${parts.join(', ')}.${warning}`;
  if (report.unchanged > 0) return nothing;
  const isSheet = report.format && report.format.separator !== 'notes';
  return isSheet ? 'No cards to import. Check the separator and the columns.' : 'No cards to import.';
}

function NextStep({ state, send }: Props): ReactNode {
  const isBusy = state.sent !== null;
  const isData = state.report?.progress !== undefined;
  if (isStored(state) && isData) {
    return (
      <Link ref={focus} href="/" prefetch={false} className={buttonClass('primary')}>
        Continue
      </Link>
    );
  }
  if (isStored(state)) {
    // Today's cards have no room for them once an evening has begun.
    const imported: CardChoice = state.report?.tag ? { tag: state.report.tag } : { of: 'own' };
    return (
      <p className="flex gap-2">
        <Link ref={focus} href={studyAddress(imported)} prefetch={false} className={buttonClass('primary')}>
          Review them now
        </Link>
        <Link href={listAddress(imported)} prefetch={false} className={buttonClass('plain')}>
          See cards
        </Link>
      </p>
    );
  }
  if (!state.report || !hasNews(state.report)) return null;
  const variant = state.report?.format?.separatorLooksWrong ? 'quiet' : 'primary';
  return (
    <Button variant={variant} aria-disabled={isBusy} onClick={() => isBusy || send({ ...state, write: true })}>
      Import {isData ? 'progress' : counted(changedIn(state), 'card')}
    </Button>
  );
}

function Summary({ state, send, report }: Props & { report: ImportReport }): ReactNode {
  return (
    <div className="flex flex-wrap items-center justify-between gap-4">
      {report.progress ? <ProgressCounts report={report} /> : <Counts report={report} />}
      <NextStep state={state} send={send} />
      {report.tag && (
        <p className="w-full text-sm wrap-anywhere text-muted">
          The tag <span className="text-ink">{report.tag}</span> lets you pause or delete these cards together, under
          “All cards”.
        </p>
      )}
    </div>
  );
}

function Example(): ReactNode {
  return (
    <div className="space-y-3">
      <pre translate="no" className="border-l-2 border-line pl-3 font-mono text-sm whitespace-pre-wrap">
        {exampleNote}
      </pre>
      <p className="text-sm text-muted">If each line is a card, choose its separator.</p>
    </div>
  );
}

function Preview({ state, send }: Props): ReactNode {
  const { report, format, file, chosen } = state;
  if (!report && !format) return null;
  const isLocked = state.write && !state.failure;
  const choose = (choice: ImportChoices): void => send({ file, chosen: { ...chosen, ...choice }, write: false });
  const onSameQuestion = isLocked
    ? undefined
    : (sameQuestion: ImportChoices['sameQuestion']) => choose({ sameQuestion });
  return (
    <div className="space-y-8">
      {report ? <Summary state={state} send={send} report={report} /> : <Example />}
      {format && (
        <FormatFields
          key={`${file.name} ${file.lastModified}`}
          format={{ ...format, ...chosen, columns: format.columns.map((role, at) => chosen.columns?.[at] ?? role) }}
          disabled={isLocked}
          onChoose={choose}
        />
      )}
      {report && (
        <>
          <DifferenceList report={report} onChoose={onSameQuestion} />
          <LeftOutList title="Skipped cards" list={report.skipped} />
          <LeftOutList title="Left out" list={report.omitted} />
          <Samples cards={report.samples} isStored={isStored(state)} />
        </>
      )}
    </div>
  );
}

export function Importer(): ReactNode {
  const { state, send, stop } = useImport();
  return (
    <div>
      <FileField name={state?.file.name} onFile={(file) => send({ file, chosen: {}, write: false })} />
      <div className="my-3 flex min-h-12 items-center gap-4">
        <p role="status" className="font-medium">
          {state && statusOf(state)}
        </p>
        {state && state.sent !== null && (
          <>
            <progress
              aria-label="Progress"
              value={state.sent % 1 || undefined}
              className="min-w-0 flex-1 accent-accent"
            />
            <Button size="small" onClick={stop}>
              Stop
            </Button>
          </>
        )}
      </div>
      {state ? (
        <Preview state={state} send={send} />
      ) : (
        <ul className="-mt-12 space-y-1 text-sm text-muted">
          <li>In Anki: File, Export, with scheduling information.</li>
          <li>In a spreadsheet: question, then answer, one card per row.</li>
          <li>In notes: “Q:” and “A:”, or questions as headings.</li>
          <li>On another Fencepost site: Account, Export everything, Download data.</li>
        </ul>
      )}
      <Limits />
    </div>
  );
}
