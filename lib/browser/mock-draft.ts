// The questions and replies at the start of a mock. They stay in the browser until the design is saved.
import { type Fact, topics } from '#lib/practice/interview/mock.ts';
import type { Inquiry } from '#lib/practice/mock/facts.ts';
import { draftKey } from './storage/draft.ts';
import { readLocal, writeLocal } from './storage/local-store.ts';

export type Exchange = { readonly inquiry: Inquiry; readonly facts: readonly Fact[] };
export type MockDraft = { readonly exchanges: readonly Exchange[]; readonly isDesigning: boolean };

export const emptyMockDraft: MockDraft = { exchanges: [], isDesigning: false };

function isExchange(value: unknown): value is Exchange {
  const { inquiry, facts } = Object(value);
  const isInquiry = typeof inquiry?.text === 'string' || topics.includes(inquiry?.hint);
  return isInquiry && Array.isArray(facts) && facts.every((fact) => topics.includes(fact?.topic));
}

export function readMockDraft(name: string): MockDraft {
  const { exchanges, isDesigning } = Object(readLocal(draftKey(name)));
  const isWhole = Array.isArray(exchanges) && exchanges.every(isExchange);
  return isWhole ? { exchanges, isDesigning: isDesigning === true } : emptyMockDraft;
}

export const writeMockDraft = (name: string, draft: MockDraft): void => writeLocal(draftKey(name), draft);
