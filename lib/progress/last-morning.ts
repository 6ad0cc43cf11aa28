// What a learner can do before their interview, and what to look at last. Each verb claims only what its evidence
// shows: reading is “have read”, a card known on a later day is “have recalled”, and only a settled answer is
// “can say”.
import { cardsOf } from '#lib/cards/card.ts';
import { counted, listInWords } from '#lib/in-words.ts';
import { uniqueBy } from '#lib/lists.ts';

export type Ability = { readonly claim: string; readonly evidence: string };

/** The lists have phrases, the most asked first. */
export type WorkShown = {
  /** The tasks whose last answer was settled. */
  readonly said: readonly string[];
  /** The other tasks in whose last answer every choice was right, and no flaw was found. */
  readonly picked: readonly string[];
  readonly recalled: readonly string[];
  /** Cards that were known on a later day than they were read or missed. */
  readonly cardsRecalled: number;
  /** One for each chapter whose core was read. */
  readonly read: readonly string[];
  /** The titles of the chapters whose summary was read, but not their core. */
  readonly summaries: readonly string[];
  /** Questions with an answer in own words outside a mock, whatever its verdict. */
  readonly answered: number;
  readonly hasMock: boolean;
  readonly hasTemplate: boolean;
  readonly quizzed: number;
};

/** Plain text, with code in backticks. */
export type LastLook = {
  /** Why it was chosen. */
  readonly source: string;
  readonly question: string;
  readonly answer: string;
  /** What was wrong in the learner's own answer. */
  readonly flaw?: string | undefined;
  /** The section that teaches it. */
  readonly href?: string | undefined;
};

export type LastMorning = { readonly abilities: readonly Ability[]; readonly looks: readonly LastLook[] };

/** A longer sentence is not read. */
const maxNamed = 3;
const lookCount = 3;

const named = (phrases: readonly string[]): string => listInWords(phrases.slice(0, maxNamed));

const inAnswers = ({ length }: readonly string[]): string =>
  length === 1 ? 'your last answer to that question' : `your last answers to ${length} questions`;

function readAbility({ read, summaries }: WorkShown): Ability | null {
  const titles = listInWords(summaries.map((title) => `“${title}”`));
  const inShort = `the ${summaries.length === 1 ? 'summary' : 'summaries'} of ${titles}`;
  if (read.length === 0) return summaries.length > 0 ? { claim: `You have read ${inShort}.`, evidence: '' } : null;
  const more = [
    ...(read.length > maxNamed ? [`the main ideas of ${counted(read.length - maxNamed, 'more chapter')}`] : []),
    ...(summaries.length > 0 ? [inShort] : []),
  ];
  return { claim: `You have read ${named(read)}.`, evidence: more.length > 0 ? `Also ${more.join(', and ')}.` : '' };
}

function practiceAbility({ answered, hasMock, hasTemplate, quizzed }: WorkShown): Ability | null {
  const parts = [
    answered > 0 && counted(answered, 'interview question'),
    hasMock && 'a mock interview',
    hasTemplate && 'the answer template',
    quizzed > 0 && counted(quizzed, 'quiz question'),
  ].filter((part) => part !== false);
  return parts.length > 0 ? { claim: `You have practised with ${listInWords(parts)}.`, evidence: '' } : null;
}

function cardsAbility({ recalled, cardsRecalled }: WorkShown): Ability | null {
  if (cardsRecalled === 0) return null;
  const known = `You knew ${cardsOf(cardsRecalled)} on a later day than you learned ${cardsRecalled === 1 ? 'it' : 'them'}.`;
  return recalled.length > 0
    ? { claim: `You have recalled ${named(recalled)}.`, evidence: known }
    : { claim: known, evidence: '' };
}

/** The strongest evidence first. Empty for a learner who has done nothing. */
export function abilitiesOf(evidence: WorkShown): readonly Ability[] {
  const { said, picked } = evidence;
  return [
    said.length > 0 && {
      claim: `You can say how to ${named(said)}.`,
      evidence: `You said what matters most in ${inAnswers(said)}, and the site found no flaw.`,
    },
    picked.length > 0 && {
      claim: `You have picked a sound way to ${named(picked)}.`,
      evidence: `Every choice was right in ${inAnswers(picked)}.`,
    },
    cardsAbility(evidence),
    readAbility(evidence),
    practiceAbility(evidence),
  ].flatMap((ability) => ability || []);
}

/** Each list has its most important first. */
export type LookCandidates = Readonly<
  Record<'flaws' | 'missedCards' | 'omissions' | 'essentials', readonly LastLook[]>
>;

/** Flaws and missed cards take turns, so that many flawed answers do not hide a card that was missed every day. */
export function looksOf({ flaws, missedCards, omissions, essentials }: LookCandidates): readonly LastLook[] {
  const own = Array.from({ length: lookCount }, (_, at) => [flaws[at] ?? [], missedCards[at] ?? []].flat()).flat();
  const all = [...own, ...omissions, ...essentials];
  return uniqueBy(all, ({ question }) => question).slice(0, lookCount);
}
