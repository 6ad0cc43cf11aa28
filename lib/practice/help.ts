// Which question a learner should answer next, and with how much help.

/** From the most help to the least. */
export const helps = ['template', 'words', 'mock'] as const;
export type Help = (typeof helps)[number];

export const helpHref = (id: string, help: Help): string =>
  ({ template: `/practice/${id}/build`, words: `/practice/${id}`, mock: `/practice/mock?question=${id}` })[help];

/** Its answer is the classic template, with a TTL, a heartbeat and fencing tokens. */
export const classicQuestion = 'which-lock';

/** A learner's last attempt at a question, and how many they have made. */
export type Tried = { readonly attempts: number; readonly last: Date; readonly help: Help; readonly isWeak: boolean };

/** After this many, another question teaches more than another try. */
const maxAttemptsInARow = 4;

/** The template comes once. A good answer in the learner's own words leads to a mock, which picks its own question. */
export function helpAfter(tried: Tried | undefined): Help {
  if (!tried) return 'template';
  return tried.help === 'template' || tried.isWeak ? 'words' : 'mock';
}

/** The learner stays with a question until a mock. Then comes a new one, or else the one that has waited longest. */
export function nextQuestion(ids: readonly string[], tried: Readonly<Record<string, Tried>>): string {
  const newestFirst = Object.entries(tried)
    .filter(([id]) => ids.includes(id))
    .sort(([, one], [, two]) => two.last.getTime() - one.last.getTime());
  const [id, latest] = newestFirst[0] ?? [];
  if (id && latest && latest.help !== 'mock' && latest.attempts % maxAttemptsInARow !== 0) return id;
  return ids.find((one) => !tried[one]) ?? newestFirst.at(-1)![0];
}
