// Finds JSON in a reply that may also have prose, code fences, citation marks and curly quotes. JSON5 reads loose
// syntax without guessing. jsonrepair would close a cut-off reply, and takes many seconds over unmatched quotes.
import JSON5 from 'json5';

export type JsonFields = Readonly<Record<string, unknown>>;

/** `before` is the text since the previous value, and `after` is the rest of the reply. */
export type FoundJson = { readonly value: JsonFields; readonly before: string; readonly after: string };

/** Each try can read the whole text again. */
const maxTries = 40;

/** Those of Gemini, DeepSeek and ChatGPT. A bare `[1]` is not among them, since Lua has `KEYS[1]`. */
const citationMark =
  / ?(?:\[cite(?:_start|_end|:[\d ,–-]+)\]|\[citation:[\d ,]+\]|【\d[^【】"]{0,80}】|:contentReference\[oaicite:\d+\]\{index=\d+\}|\ue200[\w\ue202-]+\ue201)/g;

/** Gemini puts these around words, so the space before one belongs to the text. */
const spanMark = /\[span_\d+\]\((?:start|end)_span\)/g;

/** After a key, an object is only a part of something that could not be read. */
const objectStart =
  /(?<!(?:^|[{,])\s{0,40}["'“”][\w-]{1,60}["'“”] ?: ?(?:\[\s{0,40})?)(?:\[\s*)?\{(?=\s*(?:\/[/*]|["'“”„]?[\w-]+["'“”]? ?:))/;

/** Texts and comments are matched whole, so that the brackets and colons in them do not count. */
const token = /"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|\/\/[^\n]*|\/\*.*?(?:\*\/|$)|[{}[\]:]/gs;

/** Straight after a value, `[1]` can only be a footnote. */
const tokenOrFootnotes = new RegExp(
  String.raw`(?<=["'}]|true|false)((?: ?\[\d+\])+|, ?(?:\[\d+\])+)|${token.source}`,
  'gs',
);

const withoutFootnotes = (json: string): string =>
  json.replace(tokenOrFootnotes, (whole, notes?: string) => notes?.replace(/[^,]/g, '') ?? whole);

/** A quotation can have quotes of its own, so a text ends only before the next key or a closing brace. */
const field =
  /["“”„]([\w-]+)["“”] ?: ?(?:["“”„](.*?)(?:(?<!\\)["“”](?=(?: ?\[\d+\]){0,9} ?(?:, ?["“”„][\w-]+["“”] ?:|,? ?\}))|$))?/g;

const unescaped = (text: string): string =>
  text.replace(/\\(?:["\\nrt]|u[\da-fA-F]{4})|\\(?=[“”/_*])/g, (sign) =>
    sign.length > 1 ? JSON.parse(`"${sign}"`) : '',
  );

/** Undoes what a chat's page does to JSON: curly quotes, lost backslashes and broken lines. */
const repaired = (json: string): string =>
  json
    .replace(/\s+/g, ' ')
    .replace(field, (_, key, text) => `"${key}":${text === undefined ? '' : JSON.stringify(unescaped(text))}`);

const keyCountOf = (json: string): number => json.match(token)?.filter((one) => one === ':').length ?? 0;

/** The text up to the bracket that closes its first one. Empty if it is cut off, or nested deeper than any reply. */
function bracketedPartOf(text: string): string {
  const maxDepth = 10;
  let depth = 0;
  for (const { 0: sign, index } of text.matchAll(token)) {
    if (sign === '{' || sign === '[') depth += 1;
    if (sign === '}' || sign === ']') depth -= 1;
    if (depth === 0) return text.slice(0, index + 1);
    if (depth > maxDepth) break;
  }
  return '';
}

function leadingJsonOf(text: string): Omit<FoundJson, 'before'> | null {
  const part = bracketedPartOf(text);
  const json = withoutFootnotes(part);
  try {
    const value = JSON5.parse(json);
    // Of a repeated key only the last value is left, which could hide a flaw.
    return keyCountOf(json) === keyCountOf(JSON.stringify(value)) ? { value, after: text.slice(part.length) } : null;
  } catch {
    return null;
  }
}

/** Some servers put the opening tag into the prompt. The closing one then ends a line, which it cannot do in JSON. */
export const withoutThinking = (reply: string): string =>
  reply.replace(/^\s*<think>.*?(?:<\/think>|$)|^.*?<\/think>\n/s, '');

/** The outermost objects, or lists of objects, in their order. A model's thinking is left out. */
export function findJson(reply: string): readonly FoundJson[] {
  const found: FoundJson[] = [];
  let before = '';
  let rest = withoutThinking(reply)
    .replace(citationMark, '')
    .replace(spanMark, '')
    // The marks of a block quote, and spaces without width.
    .replace(/^> |\u200b/gm, '')
    // JSON5 prints a warning about these.
    .replace(/[\u2028\u2029]/g, '\n');
  for (let tries = 0; tries < maxTries; tries += 1) {
    const start = objectStart.exec(rest);
    if (!start) break;
    const text = rest.slice(start.index);
    const one = leadingJsonOf(text) ?? leadingJsonOf(repaired(text));
    before += rest.slice(0, start.index);
    if (one) found.push({ ...one, before });
    before = one ? '' : before + start[0];
    rest = one?.after ?? text.slice(start[0].length);
  }
  return found;
}

/** The value and every object within it, the outer ones first. */
export const objectsIn = (value: unknown): readonly JsonFields[] =>
  typeof value === 'object' && value !== null ? [value as JsonFields, ...Object.values(value).flatMap(objectsIn)] : [];
