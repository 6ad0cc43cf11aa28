// Does a sentence state something or deny it? "We use an idempotency key" and "no idempotency key" contain the same
// words. Checking the few words before the match is enough for short spoken answers, but it is no grammar. So findings
// based on these functions say what was heard, not what is true.

const denial =
  /\b(no|not|never|without|neither|nor|cannot|instead of|rather than|\w+n['’]t)\b(?!\s+(only|just))(\s+\S+){0,4}\s*$/i;
const anyDenial = /\b(no|not|never|without|neither|nor|cannot|\w+n['’]t)\b/i;

const sentencesOf = (text: string) => text.split(/[.;!?]+(?=\s|$)|\n+/);
const clausesOf = (text: string) => text.split(/[.;:!?]+(?=\s|$)|\n+|,|\b(?:but|so|and then)\b/i);

/** Whether a clause contains the words without a denial just before them. */
export function says(text: string, words: RegExp): boolean {
  return clausesOf(text).some((clause) => {
    const found = words.exec(clause);
    return found !== null && !denial.test(clause.slice(0, found.index));
  });
}

/** Whether a sentence contains the words and no denial at all: for claims that one word can reverse. */
export function claims(text: string, words: RegExp): boolean {
  return sentencesOf(text).some((sentence) => words.test(sentence) && !anyDenial.test(sentence));
}
