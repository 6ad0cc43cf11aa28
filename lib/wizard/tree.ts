// The parts of a decision tree: questions with choices, and candidates with a verdict on the choices that matter to
// them. The recommendation, its reasons and the reasons against everything else all come from these verdicts, so advice
// and explanation cannot disagree. Data only, so that a test can check a whole tree.

/** Answers by question id. Answers to questions that are not asked are ignored. */
export type Answers = { readonly [questionId: string]: string };

/** Every named question must have been answered with one of the listed choices. */
export type Condition = { readonly [questionId: string]: readonly string[] };

export type WizardChoice = {
  readonly id: string;
  readonly label: string;
  readonly hint: string;
  /** The answer in the drawn path: a few words that make sense without the question. */
  readonly short: string;
  /** Answers to later questions that only restate this choice. They are neither asked nor drawn. */
  readonly implies?: Answers;
  /** The usual answers to later questions. They are not asked, but drawn as assumed, so the learner can change them. */
  readonly assumes?: Answers;
  /** Earlier answers that this choice contradicts, with the choices that replace them. */
  readonly corrects?: Answers;
  /** Explains the choice in an outcome whose candidate has no verdict on it. */
  readonly means?: string;
  /** Offered only if this holds for the answers so far. */
  readonly when?: Condition;
  /** For a problem that few candidates solve: the reason against every candidate that does not name this choice. */
  readonly rulesOut?: string;
};

/** A yes-or-no question. A reply leads to a choice id or another one. "Not sure" counts as no, so no must be safe. */
export type Simpler = {
  readonly text: string;
  readonly hint: string;
  readonly yes: Simpler | string;
  readonly no: Simpler | string;
};

export type WizardQuestion = {
  readonly id: string;
  readonly text: string;
  /** Why we ask: what this answer decides. */
  readonly why: string;
  /** The usual case comes first. An id can occur several times, worded for different earlier answers. */
  readonly choices: readonly WizardChoice[];
  /** Asked after "Not sure". A question without it offers the opening's `other` choice instead. */
  readonly unsure?: Simpler;
  /** Its choices cover every case, so it does not offer "None of these". */
  readonly isComplete?: true;
  /** Asked when any of these holds for the answers so far; always asked if absent. */
  readonly when?: readonly Condition[];
};

/** `yes` is a reason for the candidate, `worse` allows it but not as the first choice, `no` rules it out. */
export type Grade = 'yes' | 'worse' | 'no';
export type WizardVerdict = { readonly grade: Grade; readonly why: string };
/** The key `otherwise` covers every choice that is not listed. */
export type WizardVerdicts = { readonly [questionId: string]: { readonly [choiceId: string]: WizardVerdict } };

export type Candidate = {
  readonly id: string;
  /** The recommendation as a heading. */
  readonly title: string;
  /** The name in a list of candidates. */
  readonly name: string;
  /** One sentence for the interview. It speaks of the learner's case alone, so another case needs its own. */
  readonly say: string;
  /** The longer answer, for an interviewer who asks for more. */
  readonly detail: string;
  readonly because: string;
  /** What goes wrong when it is done carelessly: the answer to the follow-up question. */
  readonly watch: string;
  /** What it costs: the reason against it when no answer rules it out but something simpler is enough. */
  readonly cost: string;
  readonly verdicts: WizardVerdicts;
  /** In order of preference. The page shows the first that the answers do not rule out. */
  readonly alternatives: readonly { readonly id: string; readonly when: string }[];
  readonly lesson: string;
  /** Every case whose condition holds is applied, in order. */
  readonly cases?: readonly CandidateCase[];
  readonly cites: readonly string[];
  /** Listed because people ask about it, but never recommended: every path must have an answer against it. */
  readonly never?: true;
};

/** What differs for some answers. Verdicts are replaced question by question. */
export type CandidateCase = Partial<Omit<Candidate, 'id' | 'name' | 'cases' | 'never'>> & {
  readonly when: Condition;
};

/** How to read the addresses of earlier releases. Conditions refer to the answers as they were then. */
export type OldLinks = {
  /** A question that is gone. An address that answers it is old. */
  readonly marker: string;
  /** What the values meant, for questions that are gone or whose simpler questions have changed. */
  readonly values: { readonly [questionId: string]: { readonly [value: string]: string } };
  /** The same answers in today's questions. Every rule that fits applies, in order. */
  readonly translations: readonly { readonly when: Condition; readonly set: Answers }[];
  /** Answers that once led to an outcome. An open question that is not in `assume` gets its first choice. */
  readonly finished: readonly { readonly when: Condition; readonly assume?: Answers }[];
};

/** It fits an outcome whose answers meet `when` and whose recommendation is one of `candidates`. */
export type OutcomeRule = { readonly when?: Condition; readonly candidates?: readonly string[] };

/** Sends outcomes to a practice question, or to none. */
export type PracticeRule = OutcomeRule & (Practice | { readonly question: null });

/**
 * A live demo, with the switches that make it the recommended design, or without `on` a scripted run of that design.
 * `story` says who A and B are.
 */
export type WizardDemo = {
  readonly id: string;
  readonly on?: readonly string[];
  readonly story: string;
  /** Where no demo has the whole design: its key step, the problem that it solves, or the trade-off that it makes. */
  readonly shows?: 'step' | 'problem' | 'trade-off';
};

export type DemoRule = OutcomeRule & WizardDemo;

/** The interviewer's likely next question, with its answer. The outcome shows it without a fold. */
export type Objection = OutcomeRule & { readonly question: string; readonly answer: string };

/** For an outcome that meets `when`, any one answer in `to` is worth showing if it changes the recommendation. */
export type TurningPoint = { readonly when?: Condition; readonly to: Condition };

/** The first question, which offers short ways to the usual results. An address with only other answers skips it. */
export type Opening = {
  readonly question: string;
  /** The choice that leads to the general questions. */
  readonly other: string;
  /** For an address that skips it: the answers to questions that were added after such addresses were released. */
  readonly assumes: Answers;
};

export type Tree = {
  readonly questions: readonly WizardQuestion[];
  /** In order of preference: the first without an answer against it is recommended. */
  readonly candidates: readonly Candidate[];
  /** The candidates that interviewers ask about, most likely first. */
  readonly askedAbout: readonly string[];
  /** The first rule that fits the outcome applies. */
  readonly practices: readonly PracticeRule[];
  /** The first that fits the outcome applies. */
  readonly objections?: readonly Objection[];
  /** The first that fits the outcome applies. */
  readonly demos?: readonly DemoRule[];
  /** The most instructive comes first. */
  readonly turningPoints?: readonly TurningPoint[];
  readonly opening?: Opening;
  readonly oldLinks?: OldLinks;
};

export type Practice = {
  readonly question: string;
  /** The id of the question's whole answer that is this advice. */
  readonly answer: string;
  /** It trains the same design on another case than the learner's. */
  readonly isSimilar?: true;
};

export function yes(why: string): WizardVerdict {
  return { grade: 'yes', why };
}

export function worse(why: string): WizardVerdict {
  return { grade: 'worse', why };
}

export function no(why: string): WizardVerdict {
  return { grade: 'no', why };
}
