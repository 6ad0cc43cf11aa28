// Reads the labelled answers that the grader learns from. A line is one sample, with `\n` for a line break:
//
//   plain 84: …     a whole answer, with its kind and a mark: strong from 75, weak under 30
//   phrase: …       one or two sentences
//   reply ID: …     a reply to the `ask` of that point or mistake; training reads no wording from the rubric
//   option ID: …    a wrong reply to it, without labels
//
// `[id|words]` states a point or makes a mistake, `[id?|words]` is vague or half of it, and `[-id|words]` rejects it.
// `[a,-b|words]` has two labels, and labels do not nest. Unlabelled text is learnt as saying nothing, so label every
// place. Whole answers teach the most. Vary their kind, such as `jargon`, `notes`, `code` or `spoken`, and include
// short strong ones and long wrong ones. The samples in content/answers are model-labelled.
import type { Range } from '../language/tokens.ts';

/** Marks a sound statement that is no point of the rubric. */
export const also = 'also';

export type SampleLabel = Range & { readonly id: string; readonly stance: 'said' | 'partly' | 'denied' };

export type Sample = {
  readonly kind: string;
  /** From 0 to 100; null for a phrase or a reply. */
  readonly mark: number | null;
  /** The point or mistake whose follow-up it answers. */
  readonly replyTo: string | null;
  readonly text: string;
  readonly labels: readonly SampleLabel[];
};

function readSample(line: string, ids: readonly string[], refuse: (why: string) => never): Sample {
  const [, head = '', body = ''] =
    /^(phrase|(?:reply|option) [a-z0-9-]+|[a-z-]+ (?:100|\d\d?)): (.+)$/.exec(line) ??
    refuse('start with “phrase: ”, “reply ID: ”, “option ID: ” or a kind and a mark, such as “plain 80: ”');
  const known = (id: string) => (id === also || ids.includes(id) ? id : refuse(`the rubric has no “${id}”`));
  const labels: SampleLabel[] = [];
  let removed = 0;
  const text = body
    .replaceAll('\\n', '\n')
    .replace(/\[([^|[\]]+)\|([^[\]]+)\]/g, (whole, names: string, words: string, at: number) => {
      for (const name of names.split(',')) {
        const stance = name.startsWith('-') ? 'denied' : name.endsWith('?') ? 'partly' : 'said';
        const start = at - removed;
        labels.push({ id: known(name.replace(/^-|\?$/, '')), stance, start, end: start + words.length });
      }
      removed += whole.length - words.length;
      return words;
    });
  if (/[[\]]/.test(text)) refuse('write a label as [id|words]');
  const [kind = '', detail] = head.split(' ');
  const replyTo = kind === 'reply' || kind === 'option' ? known(detail ?? '') : null;
  return { kind, mark: replyTo === null && detail ? Number(detail) : null, replyTo, text, labels };
}

export function readSamples(name: string, file: string, ids: readonly string[]): Sample[] {
  return file.split('\n').flatMap((line, at) => {
    const refuse = (why: string): never => {
      throw new Error(`${name}, line ${at + 1}: ${why}`);
    };
    return line.trim() === '' ? [] : [readSample(line.trim(), ids, refuse)];
  });
}
