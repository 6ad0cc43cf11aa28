import { expect, test } from 'vitest';
import { typeset } from './typeset.ts';

const tex = String.raw;
const html = (source: string, ...definitions: string[]): string | null =>
  typeset({ tex: source, isDisplay: true, definitions });

test.each([
  tex`\lfloor n/2 \rfloor + 1`,
  tex`\begin{align} a &= b \\ c &= d \end{align}`,
  tex`\require{cancel}\mbox{größe} \cancel{x}`,
  tex`\newcommand{\R}{\mathbb{R}} \R`,
  tex`\DeclareMathOperator{\lcm}{lcm} \lcm(a, b)`,
])('%s is typeset, with MathML for screen readers', (source) => {
  expect(html(source)).toContain('<math');
});

test('a macro holds for the later formulas of its text, and for no other text', () => {
  expect(html(tex`\half{n}`, tex`\newcommand{\half}[1]{\frac{#1}{2}}`)).toContain('<mfrac>');
  expect(html(tex`\half{n}`)).toBeNull();
});

test('a gap is marked wherever TeX allows a group, and else shown without its mark', () => {
  for (const source of [
    'a ⸨+⸩ b',
    'x^⸨2⸩',
    '⸨x^{2⸩}',
    tex`⸨\text{[…]}⸩}`,
    tex`\frac⸨a⸩b`,
    tex`\text{a ⸨\text{[5\char37{}…]}⸩}`,
  ])
    expect(html(source), source).toMatch(/class="[^"]*\bgap\b/);
  expect(html(tex`\begin{matrix} ⸨a & b⸩ \end{matrix}`)).toContain('<mtable');
});

test.each([
  tex`\href{https://example.invalid}{a}`,
  tex`\includegraphics{https://example.invalid/a.png}`,
  tex`\htmlClass{fixed}{a} \htmlStyle{position:fixed}{a}`,
  tex`\text{<img src=a>}`,
])('%s links to, loads and styles nothing', (source) => {
  expect(html(source)?.replace(/<annotation.*<\/annotation>/, '')).not.toMatch(/<a |<img|href=|fixed/);
});

test.each([
  ['broken', tex`\frac{a`],
  ['endless', tex`\def\a{\a}\a`],
  ['huge', tex`\def\a{${'x+'.repeat(100)}}${'\\a'.repeat(15)}`],
])('a %s formula is not typeset', (_, source) => {
  expect(html(source)).toBeNull();
});
