// The answer template of one question at one level, and how far some choices fill it. The tool decides which whole
// answer follows, and a blank stays open until it has its right words. So a finished template is a reviewed text.
import type { Target } from '../attack/target.ts';
import type { Level, Point } from '../rubric.ts';
import { picksIn, type TemplateChoices } from './address.ts';
import { shuffledBy } from './options.ts';
import { type Blank, type BlankOption, blanksIn, type WholeAnswer } from './whole-answer.ts';

/** Plain JSON, so the browser fills and judges it by itself. */
export type AnswerTemplate = {
  readonly questionId: string;
  readonly title: string;
  readonly asks: string;
  readonly brief: string;
  readonly prompt: string;
  readonly level: Level;
  readonly answers: readonly WholeAnswer[];
  /** `isGiven`: it is above the level, so its words are filled in. */
  readonly points: readonly (Pick<Point, 'id' | 'label' | 'section'> & { readonly isGiven: boolean })[];
  readonly target: Pick<Target, 'isModelled' | 'actor' | 'store' | 'writes' | 'transactional'>;
};

export type AskedBlank = {
  readonly blank: Blank;
  /** In the order shown. */
  readonly options: readonly BlankOption[];
  /** The flawed picks, oldest first. Only older choices have more than one. */
  readonly misses: readonly BlankOption[];
  readonly isFilled: boolean;
};

export type Filling = {
  /** Until a tool is chosen, the first one. They all open alike. */
  readonly answer: WholeAnswer;
  readonly asked: readonly AskedBlank[];
  readonly open: AskedBlank | undefined;
};

export function fillingOf({ questionId, answers, points }: AnswerTemplate, choices: TemplateChoices): Filling {
  const [chosen] = picksIn(choices, 'lock').flatMap((pick) => answers.filter(({ id }) => id === pick));
  const answer = chosen ?? answers[0]!;
  const isGiven = (name: string): boolean => points.some((point) => point.id === name && point.isGiven);

  function ask(blank: Blank): AskedBlank {
    const { name, right, wrong } = blank;
    const picks = chosen || name === 'lock' ? picksIn(choices, name) : [];
    const isFilled = picks.includes(right.id);
    const before = isFilled ? picks.slice(0, picks.indexOf(right.id)) : picks;
    const misses = before.flatMap((pick) => wrong.filter(({ id }) => id === pick));
    const sound = name === 'lock' ? answers.map((one) => blanksIn(one)[0]!.right) : [right];
    const options = shuffledBy([...sound, ...wrong], `${questionId} ${name}`);
    return { blank, options, misses, isFilled };
  }

  const asked = blanksIn(answer)
    .filter((blank) => ![blank.name, ...blank.points].every(isGiven))
    .map(ask);
  return { answer, asked, open: asked.find(({ isFilled }) => !isFilled) };
}

/** The choices that count, without whatever else an address has brought. */
export function choicesIn({ asked }: Filling): TemplateChoices {
  return Object.fromEntries(
    asked.flatMap(({ blank, misses, isFilled }) => {
      const picks = isFilled ? [...misses, blank.right] : misses;
      return picks.length > 0 ? [[blank.name, picks.map(({ id }) => id).join()]] : [];
    }),
  );
}

export const firstMissesIn = ({ asked }: Filling): readonly BlankOption[] =>
  asked.flatMap(({ misses }) => misses[0] ?? []);

/** The one count of a finished template, wherever it is shown: “3 of 7”, and the words that follow it. */
export const countOf = (filling: Filling): readonly [share: string, words: string] => [
  `${filling.asked.length - firstMissesIn(filling).length} of ${filling.asked.length}`,
  'right on the first try',
];
