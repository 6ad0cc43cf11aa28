// What the name of a column says about it.
import type { ColumnRole } from '#lib/cards/import.ts';

const oneOf = (...lists: string[]): RegExp =>
  new RegExp(`^#? *(${lists.join(' ').replaceAll(' ', '|')})s?([ _]?(text|side)| \\(.*\\))?:?$`, 'i');

const patterns: readonly (readonly [ColumnRole, RegExp])[] = [
  [
    'question',
    oneOf(
      'front question q term word prompt text cloze concept problem command phrase expression',
      'frage vorderseite begriff wort recto terme mot pregunta anverso frente término palabra pergunta termo domanda',
      'fronte vraag voorkant fråga pytanie otázka soru вопрос термин слово питання 问题 問題 正面 表面 質問 単語 单词 질문 앞면',
    ),
  ],
  [
    'answer',
    oneOf(
      'back (correct[\\s_]?)?answer correct([\\s_]?option)? a definition meaning translation solution response',
      'antwort rückseite bedeutung übersetzung lösung réponse verso définition traduction respuesta reverso definición',
      'traducción resposta definição risposta retro antwoord achterkant svar odpowiedź odpověď cevap ответ определение',
      'перевод відповідь 答案 背面 裏面 答え 回答 解答 意味 释义 답 정답 뒷면',
    ),
  ],
  ['answer', oneOf('(back\\s)?extra explanation description')],
  ['tags', oneOf('tag schlagwörter étiquette etiqueta теги 标签 タグ')],
  ['deck', /^deck$/i],
  ['notetype', /^note ?type$/i],
  ['guid', /^guid$/i],
  ['skip', /^(#|id|no\.?|nr\.?)$/i],
];

/** The column that has this role by its name, or -1. “Answer” counts before “Explanation”. */
export function columnNamed(names: readonly string[], role: ColumnRole): number {
  const options = optionLetters(names);
  const found = patterns.map(([its, pattern]) =>
    its === role ? names.findIndex((name, at) => !options[at] && pattern.test(name)) : -1,
  );
  return found.find((at) => at >= 0) ?? -1;
}

/** For multiple choice: the letter or number of each column that is named like `b` or `Option 2`. */
export function optionLetters(names: readonly string[]): readonly (string | undefined)[] {
  const letters = names.map((name) => name.match(/^(?:(?:option|choice)[ _]?([a-h1-8])|([a-h]))$/i)?.findLast(Boolean));
  return letters.filter(Boolean).length > 1 ? letters : [];
}

const languages = 'en de fr es it pt nl sv pl ru uk tr ar he el la hi zh ja ko vi'.split(' ');

/** A list of words names its two languages, in one of them or in English. */
function namesTwoLanguages(names: readonly string[]): boolean {
  if (!names.slice(0, 2).every((name) => /^\p{L}{2,14}$/u.test(name))) return false;
  const namers = languages.map((locale) => new Intl.DisplayNames(locale, { type: 'language' }));
  const languageOf = (name = ''): string | undefined =>
    languages.find((code) => namers.some((namer) => namer.of(code)?.toLowerCase() === name.toLowerCase()));
  const first = languageOf(names[0]);
  return first !== undefined && (languageOf(names[1]) ?? first) !== first;
}

export function areNames(cells: readonly string[]): boolean {
  const sides = (['question', 'answer'] as const).filter((role) => columnNamed(cells, role) >= 0).length;
  const hasKey = cells.length > 2 && columnNamed(cells, 'skip') === 0;
  return sides + Number(hasKey) > 1 || namesTwoLanguages(cells);
}
