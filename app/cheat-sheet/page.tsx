import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { lockLines } from '#components/lessons/cheat-sheet-locks.ts';
import { PrintButton } from '#components/lessons/print-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { constants } from '#content/constants.ts';
import { wizard } from '#content/wizard.ts';
import { recallTable } from '#lib/node/course/cards.ts';
import { debateInShort, decisionQuestions, threeMistakes } from '#lib/node/course/cheat-sheet.ts';
import { emptyBlanks, pieces } from '#lib/practice/template/template.ts';

export const metadata: Metadata = {
  title: 'Cheat sheet',
  description: 'Distributed locks on one page, to print and read just before your interview.',
};

/** One printed page; one or two columns on a screen. */
export default function CheatSheetPage() {
  const recall = recallTable();
  const withoutALock = wizard.candidates.filter(({ title }) => title.startsWith('No lock: '));
  const paragraph = pieces({ ...emptyBlanks, lock: 'etcd', fencing: 'seal' }, {})
    .map(({ text }) => text)
    .join('');
  return (
    <article className="page page-wide cheat-sheet">
      <PageHeader title="Distributed locks on one page">
        <p className="print:hidden">Print it and read it just before your interview.</p>
      </PageHeader>
      <p className="mb-8 print:hidden">
        <PrintButton />
      </p>
      <div className="columns">
        <Part title="The essentials">
          <dl>
            {recall.map(({ id, question, answer }) => (
              <div key={id}>
                <dt>
                  {/* A gap to fill in makes no sense on paper. */}
                  <InlineCode text={question.replace(/_{3,}\.?$/, '…')} />
                </dt>
                <dd>
                  <InlineCode text={answer} />
                </dd>
              </div>
            ))}
          </dl>
        </Part>
        <Part title="Before you say “lock”">
          <ol className="mb-2 list-decimal pl-5">
            {decisionQuestions().map((question) => (
              <li key={question}>
                <InlineCode text={question} />
              </li>
            ))}
          </ol>
          <ul>
            {withoutALock.map(({ id, title, cost }) => (
              <li key={id}>
                <b>{title.replace('No lock: ', '').replace(/^./, (letter) => letter.toUpperCase())}.</b> {cost}
              </li>
            ))}
          </ul>
        </Part>
        <Part title="Three mistakes, and what to say instead">
          <dl>
            {threeMistakes().map(({ said, better }) => (
              <div key={said}>
                <dt>{said}</dt>
                <dd>
                  <InlineCode text={better} />
                </dd>
              </div>
            ))}
          </dl>
        </Part>
        <Part title="The Redlock debate">
          <p>
            <InlineCode text={debateInShort()} />
          </p>
        </Part>
        <Part title="The answer template">
          <p>{paragraph}</p>
        </Part>
        <Part title="Locks, and what one pause does to an update">
          <table>
            <thead>
              <tr>
                <th scope="col">Lock</th>
                <th scope="col">Token</th>
                <th scope="col">Ends with</th>
                <th scope="col">No fence</th>
                <th scope="col">Fence</th>
              </tr>
            </thead>
            <tbody>
              {lockLines().map(({ title, token, ends, pause, fenced }) => (
                <tr key={title}>
                  <th scope="row">{title}</th>
                  <td>{token}</td>
                  <td>{ends}</td>
                  <td>{pause}</td>
                  <td>{fenced}</td>
                </tr>
              ))}
            </tbody>
          </table>
          <p className="mt-1">
            “Fence”: the store checks tokens on reads and writes. “Own”: the lock gives no token, so you add your own
            counter.
          </p>
        </Part>
        <Part title="Numbers">
          <table>
            <tbody>
              {Object.values(constants)
                .filter(({ detail }) => !detail)
                .map(({ system, what, value, unit }) => (
                  <tr key={`${system} ${what}`}>
                    <th scope="row">{system}</th>
                    <td>
                      <InlineCode text={what} />
                    </td>
                    <td className="whitespace-nowrap tabular-nums">
                      {value.toLocaleString('en-GB')} {unit}
                    </td>
                  </tr>
                ))}
            </tbody>
          </table>
        </Part>
      </div>
    </article>
  );
}

function Part({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section>
      <h2>{title}</h2>
      {children}
    </section>
  );
}
