// The drafts of a mock before its design is sent. One holds the questions so far. The names of the question and the
// design that are being typed start with its name.
import type { OtherDraft } from '#lib/browser/drafts/field.ts';
import { discardDraft } from '#lib/browser/drafts/store.ts';
import { topics } from '#lib/practice/interview/mock.ts';
import { type Exchange, questionOf } from '#lib/practice/mock/asking.ts';
import type { NamedDraft } from '#lib/sync/draft.ts';
import { valueIn } from '#lib/sync/draft.ts';

export type MockDraft = { readonly exchanges: readonly Exchange[]; readonly isDesigning: boolean };

export const mockPrefix = 'mock.';

export const draftNameOf = (number: number, caseKey: string): string => `${mockPrefix}${number}.${caseKey}`;

export const belongsTo = (draftName: string, { name }: NamedDraft): boolean => `${name}.`.startsWith(`${draftName}.`);

function isExchange(value: unknown): value is Exchange {
  const { inquiry, facts, reply = '', guesses = [] } = Object(value);
  const isInquiry = typeof inquiry?.text === 'string' || topics.includes(inquiry?.hint);
  const isReply = typeof reply === 'string' && Array.isArray(guesses);
  return isInquiry && isReply && Array.isArray(facts) && facts.every((fact) => topics.includes(fact?.topic));
}

export function mockDraftIn({ exchanges, isDesigning }: Record<string, unknown>): MockDraft | null {
  if (!Array.isArray(exchanges) || !exchanges.every(isExchange)) return null;
  return exchanges.length > 0 || isDesigning ? { exchanges, isDesigning: isDesigning === true } : null;
}

export const questionsIn = ({ exchanges }: MockDraft): string =>
  exchanges.map((one) => questionOf(one).text).join('\n');

/** The drafts of earlier mocks, which cannot be opened any more. */
export const leftoversOf = (
  rows: readonly NamedDraft[],
  number: number,
): readonly Pick<OtherDraft, 'text' | 'discard'>[] =>
  rows
    .filter(({ name }) => Number.parseInt(name.slice(mockPrefix.length), 10) < number)
    .map((row) => {
      const stored = Object(valueIn(row));
      const mock = mockDraftIn(stored);
      return { text: mock ? questionsIn(mock) : String(stored.text ?? ''), discard: () => discardDraft(row) };
    })
    .filter(({ text }) => text !== '');
