// Notes as people write them, in Markdown or plain text.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exampleNote, noKnownForm } from '#lib/cards/import.ts';
import { htmlOf } from '#lib/cards/markdown.ts';
import { read, sidesIn } from '#lib/node/import-reader/file.fixture.ts';

const cards = [
  ['What is a lease?', 'A lock with an end, set by the server.'],
  ['Who checks it, and when?', 'The store, on every write.'],
];

const forms: Record<string, (question: string, answer: string, number: number) => string> = {
  'plain labels': (q, a) => `Q: ${q}\nA: ${a}`,
  'bold labels': (q, a) => `**Q:** ${q}\n\n**A:** ${a}\n\n---\n`,
  'a colon after the bold': (q, a) => `__Question__: ${q}  \n__Answer__: ${a}\n---`,
  'a bold question': (q, a) => `**Question: ${q}**\n**Answer:**\n${a}\n`,
  'numbered labels': (q, a, n) => `Q${n}. ${q}\nAns ${n}) ${a}\n`,
  'labels in a list': (q, a, n) => `${n}. **Q:** ${q}\n   - **A:** ${a}`,
  'labels in a quote': (q, a) => `> Q: ${q}\n> A:\n> ${a}\n`,
  'labels on one line': (q, a) => `- Q: ${q} A: ${a}`,
  'labels as headings': (q, a, n) => `### Question ${n}\n${q}\n#### Answer\n${a}`,
  'labels below a title': (q, a, n) => `## Card ${n}\n**Front:** ${q}\n**Back:** ${a}`,
  'German labels': (q, a) => `Frage: ${q}\nAntwort: ${a}\n`,
  'an indented answer': (q, a) => `Q: ${q}\n\tA:\n\t\t${a}\n`,
  'a tab after each label': (q, a) => `Q:\t${q}\nA:\t${a}\n`,
  'no label for the answer': (q, a) => `Q: ${q}\n${a}\n`,
  'no label for the question': (q, a, n) => `${n}. ${q}\n   Answer: ${a}`,
  headings: (q, a) => `## ${q}\n\n${a}\n`,
  'numbered bold headings': (q, a, n) => `### ${n}. **${q}**\n${a}`,
  'headings in a list': (q, a, n) => `${n}.  ### ${q}\n\n    ${a}\n`,
  'underlined headings': (q, a) => `\n${q}\n${'-'.repeat(q.length)}\n${a}`,
  'bold lines': (q, a) => `**${q}**\n${a}\n`,
  'folded answers': (q, a) => `<details>\n<summary><b>${q}</b></summary>\n\n${a}\n</details>\n`,
  'wrapped summaries': (q, a) =>
    `<details>\n\t<summary>\n\t\t${q.replace(' ', '\n\t\t')}\n\t</summary>\n\t\t${a}\n</details>\n`,
  'a folded answer below a label': (q, a, n) =>
    `**Q${n}.** ${q}\n<details><summary>Answer</summary>\n\n${a}\n</details>`,
  'Obsidian’s question marks': (q, a) => `${q}\n?\n${a}\n`,
};
const noteIn = (form: (typeof forms)[string], sides: string[][]): string =>
  `# Locks, part 1\n\n${sides.map(([q, a], at) => form(q!, a!, at + 1)).join('\n')}\n`;

test.each(Object.keys(forms))('a note with %s gives its cards, however it was saved', (name) => {
  const note = noteIn(forms[name]!, cards);
  expect(read(note)).toMatchObject({ format: { separator: 'notes' }, skipped: [], omitted: [] });
  const saved = [
    note.replaceAll('\n', '\r\n'),
    Buffer.from(`\ufeff${note}`, 'utf16le'),
    `---\ntags: [a, b]\n---\n${note}`,
  ];
  for (const bytes of [note, ...saved]) expect(sidesIn(bytes)).toEqual(cards);
});

test.each([
  ['labels on one line', 'Why, "it" ends?', 'It does.'],
  ['a colon after the bold', 'Why x - y?', 'So x - y.'],
])('a note with %s and only one card is no sheet', (name, ...card) => {
  expect(sidesIn(noteIn(forms[name]!, [card]))).toEqual([card]);
});

test('any sentences come back from every form', { tags: 'slow' }, async () => {
  const word = fc.constantFrom('lease', 'ends,', 'token;', 'store', 'x - y', 'std::mutex', '1,000', '"it"', 'é');
  const sentence = fc.array(word, { minLength: 1, maxLength: 8 }).map((words) => words.join(' '));
  const sides = fc.array(fc.tuple(sentence, sentence), { minLength: 1, maxLength: 5 });
  const labelled = Object.keys(forms).filter((name) => !name.startsWith('Obsidian'));
  await fc.assert(
    fc.property(fc.constantFrom(...labelled), sides, (name, pairs) => {
      const written = pairs.map(([q, a], at) => [`Why ${at} ${q} so?`, `So ${a} here.`]);
      expect(sidesIn(noteIn(forms[name]!, written))).toEqual(written);
    }),
  );
});

test.each([
  ['styles', '<div style="color: red; padding: 2px;">Why?</div>', '<div style="color: blue;">So.</div>', 'Why?', 'So.'],
  ['semicolons', 'Does for(;;) end?', 'No;never'],
  ['commas', 'What is max(a,b)?', 'a,or b'],
  ['tabs', 'Is a\tb one cell?', 'No\ttwo', 'Is a b one cell?', 'No two'],
  ['quotes', 'Is "a";"b" a row?', '"Yes";"it is"'],
  ['two colons', 'What is Lock::new?', 'Like Mutex::new'],
  ['several lines of code', 'How?', 'So:\nget(k);del(k);\nset(k);ok();\nget(k);end();'],
])('labelled lines with %s are no sheet', (_, question, answer, front = question, back = answer) => {
  for (const name of ['cards.txt', 'cards.csv']) {
    expect(sidesIn(`Front: ${question}\r\nBack: ${answer}\r\n`, { name })).toEqual([[front, back]]);
    expect(sidesIn(`Locks\nQ: ${question}\nA: ${answer}\nQ: a;b\nA: c;d`, { name })).toEqual([
      [front, back],
      ['a;b', 'c;d'],
    ]);
  }
});

test('lines that all have a label come back whole, whatever signs and quotes they hold', { tags: 'slow' }, async () => {
  const part = fc.constantFrom(';', ',', '"', '";"', '","', '|', 'a - b', '::', 'key', 'f(', ')');
  const side = fc.array(part, { maxLength: 6 }).map((parts) => `x${parts.join('')}y`);
  const cards = fc.array(fc.tuple(side, side), { minLength: 1, maxLength: 3 });
  const property = fc.property(cards, fc.constantFrom('cards.txt', 'cards.csv'), (sides, name) => {
    const numbered = sides.map(([front, back], at) => [`${at} ${front}`, back]);
    const found = sidesIn(numbered.map(([front, back]) => `Q: ${front}\nA: ${back}`).join('\n'), { name });
    // Cards are Markdown, which escapes a pipe.
    expect(found.map((card) => card.map((text) => text.replaceAll('\\|', '|')))).toEqual(numbered);
  });
  const quotedAcrossLines = [[['x,"y', 'x",y']], 'cards.csv'];
  await fc.assert(property, { numRuns: 300, examples: [quotedAcrossLines] });
});

test('both labels on one line win over the semicolons between them', () => {
  expect(sidesIn('Q: Does for(;;) end? A: No;never')).toEqual([['Does for(;;) end?', 'No;never']]);
  expect(sidesIn('Q: Is f(x,a,y) pure? A: Yes')).toEqual([['Is f(x,a,y) pure?', 'Yes']]);
});

test.each([
  ['Front: Does for(;;) end? Back: No;never', 'Does for(;;) end?', 'No;never'],
  ['Front: Does it end? | Back: No; never', 'Does it end?', 'No; never'],
  ['**Frage:** Warum? **Antwort:** Darum', 'Warum?', 'Darum'],
  ['Front: Does client A: wait? Back: Yes', 'Does client A: wait?', 'Yes'],
  ['Q: What does it send back: OK or nil?\nOK', 'What does it send back: OK or nil?', 'OK'],
  ['Q: Which end is Back: in a queue? A: The last', 'Which end is Back: in a queue?', 'The last'],
])('one line may have any pair of labels: %j', (text, front, back) => {
  expect(sidesIn(text)).toEqual([[front, back]]);
});

test.each([
  ['Q: Why?\tSo\nA. Turing was?\tA logician\nQ: Who?\tYou', 'So'],
  ['Q: Why?\tSo\nQ: Who?\tYou\nQ: When?\tNow\nA. Turing was?\tA logician', 'So'],
  ['Q: Why?;A: So\nQ: Who?;A: You', 'A: So'],
  ['Q: Why?\tA: So\nQ: Who?\tA: You', 'A: So'],
  ['Q: Why?;"So\nA: pauses"\nQ: Who?;"You\nA: writes"\nlease;It ends', 'So\nA: pauses'],
  ['Q: Which? A: one B: two;B\nQ: Who? A: me B: you;A', 'B'],
  ['Q: Why?;So\nA: what then?;It pauses\nlease;It ends\ntoken;It rises\nfence;It rejects', 'So'],
])('a sheet whose cells begin with labels stays a sheet: %j', (sheet, back) => {
  const { format, notes } = read(sheet) as { format: { separator: string }; notes: { back: string }[] };
  expect(format.separator).not.toBe('notes');
  expect(notes[0]?.back).toBe(back);
});

test('an answer keeps its paragraphs, lists and code, whatever the code says', () => {
  const answer =
    'Two steps:\n\n1. Set it\n2. Why?\n\n```sh\n# take\nA: [[x]] ==y== <!-- z -->\n\n---\n```\n\n**Why?**\nSo.';
  for (const start of ['**Q:** How?\n**A:** ', '## How?\n']) {
    expect(sidesIn(`${start}${answer}\n\n${start.replace('How', 'Who')}You`)).toEqual([
      ['How?', answer],
      ['Who?', 'You'],
    ]);
  }
});

test.each([
  ['options', 'Q1. Which?\nA. one\nB. two\nAnswer: B', ['Which?\nA. one\nB. two', 'B']],
  ['code in the question', '## Output?\n```\nf()\n```\n**Answer:** 1', ['Output?\n```\nf()\n```', '1']],
  ['a fence that touches its code', 'Q: How?\nA: ```SET a\nNX```\nQ: b\nA: c', ['How?', '```\nSET a\nNX\n```']],
  ['a fence that stays open', 'Q: How?\nA:\n```\nSET\nQ: b\nA: c', ['How?', '```\nSET']],
  ['a numbered task', '1. Why?\n   So\n2. Name one.\n   This', ['Why?', 'So']],
  ['a lower heading', '## Why?\nSo\n### More\nYes\n# Next\nNo', ['Why?', 'So\n### More\nYes']],
  ['HTML in Markdown', 'Q: Why?\nA: - <code>NX</code>\n- <i>b</i>', ['Why?', '- `NX`\n- *b*']],
  ['signs in plain text', 'Q: 2*3*4?\nA: __init__', ['2\\*3\\*4?', '\\_\\_init\\_\\_']],
  [
    'terms as headings',
    '## Lease\nIt ends, unless renewed.\n## Token\nIt rises.',
    ['Lease', 'It ends, unless renewed.'],
  ],
  ['a label before two colons', 'Q: One::So\nnext\nQ: Why?::So\nWho?::You', ['Q: One', 'So']],
  ['a list in a summary', '<summary>Which?\n\n- one\n- two\n</summary>\nTwo', ['Which?\n\n- one\n- two', 'Two']],
  ['two clients', '## Why?\nA: pauses\nB: writes\nA: writes', ['Why?', 'A: pauses\nB: writes\nA: writes']],
  ['indented code', 'Q: How?\nA: So:\n\n    # mine\n    del(k)', ['How?', expect.stringMatching(/# mine\n *del/)]],
  [
    'links of any name',
    'Q: Where?\nA: [[2PC]] [[01 Locks|locks]] [[#Leases]] [[2024-01-05]] [[1, 2]]',
    ['Where?', '2PC locks Leases 2024-01-05 \\[\\[1, 2\\]\\]'],
  ],
  ['a comment', 'Q: Why? %%hard%%\n<!--\nQ: Old\n-->\nA: So', ['Why?', 'So']],
])('the first card of a note with %s is right', (_, note, sides) => {
  expect(sidesIn(note)[0]).toEqual(sides);
});

test.each([
  ['lower headings', '## Why?\nSo\n### Example\nx\n## Who?\nYou\n### How?\ny\n### Example\nz', ['Why?', 'Who?']],
  ['more questions below', '## Why?\nSo\n### Who?\nYou\n### How?\nThus', ['Why?', 'Who?', 'How?']],
  ['code with two colons', '## Why?\nCall Mutex::new.\n## Who?\nUse Arc::new, once.', ['Why?', 'Who?']],
  ['a tag and a highlight', '#flashcards\n## Why?\nSo\n## Who?\nThe ==store==', ['Why?', 'Who?']],
  ['a deck below a question', '## Why?\nlease::a lock\ntoken::a number', ['lease', 'token']],
  ['a divided card below a question', '## Why?\nWho holds it\n?\nYou', ['Who holds it']],
  ['a rule before a label', '---\nFrage 1: Warum?\nAntwort: So\n---\nFrage 2: Wer?\nAntwort: Du', ['Warum?', 'Wer?']],
  ['the tag in its properties', '---\ntags: [flashcards]\n---\nI read.\n\nLease::A lock\n\nIt was hard.', ['Lease']],
])('a note with %s asks its own questions', (_, note, questions) => {
  expect(sidesIn(note).map(([question]) => question)).toEqual(questions);
});

test('a property with a space is dropped, and a question that makes no card is listed', () => {
  expect(read('---\ndate created: 2024-01-05\n---\n# Ready?\nQ: Why?\nA: So')).toMatchObject({
    omitted: [{ names: ['# Ready?'] }],
  });
});

test('Obsidian’s links read as words, its highlights are gaps, and only its schedule is missed', () => {
  const note = [
    '---\ntags: [flashcards]\n---\n# Locks',
    'Who checks the [[Fencing token|token]]?\n?\nThe ==[[Store]]==\n<!--SR:!2024-06-20,3,229-->',
    'A ==lease== has ==an end==^[what?], if `a ==b== c` and d == e == f.',
    'One ==std::mutex==[^1], ==two==[^1]',
  ];
  expect(read(note.join('\n\n'))).toMatchObject({
    notes: [
      { front: 'Who checks the token?', back: 'The **Store**' },
      { front: 'A {{c1::lease}} has {{c2::an end::what?}}, if `a ==b== c` and d == e == f.' },
      { front: 'One {{c1::std:\u2060:mutex}}, {{c1::two}}' },
    ],
    skipped: [],
    omitted: [{ why: 'Obsidian’s schedules', count: 1 }],
  });
});

test('what makes no card is listed', () => {
  expect(read('Read these, daily.\n\nQ: Why?\nA: ![[plot.png]] So\n\nQ: Open?')).toMatchObject({
    notes: [{ front: 'Why?' }],
    skipped: [{ why: 'No answer', names: ['line 6'] }],
    omitted: [{ why: 'Lines outside the cards', names: ['Read these, daily.'] }, { names: ['plot.png'] }],
  });
});

test.each([
  ['<!--', 'opens a comment', '\\<!--', 'opens a comment'],
  ['```', 'opens code', '\\`\\`\\`', 'opens code'],
  ['Modulo', '7 %% 2, also 8 %% 3', 'Modulo', '7 %% 2, also 8 %% 3'],
  ['Item', 'x[[i]]', 'Item', 'x\\[\\[i\\]\\]'],
  ['Tags', '**Use** <p>, <div> or <b>', 'Tags', '**Use** <p>, <div> or <b>'],
])('the card %s::%s keeps its words, and swallows no other', (question, answer, front, back) => {
  expect(read(`a::b\n${question}::${answer}\nc::d <!--SR:!2024-06-20,3,229-->\ne::f`)).toMatchObject({
    notes: [{ front: 'a' }, { front, back }, { back: 'd' }, { front: 'e' }],
    omitted: [{ why: 'Obsidian’s schedules' }],
  });
});

test('comments are listed, and marks that nothing closes are text', () => {
  expect(read('Q: a %% hard %%\nA: b\n%%\nold\n%%\nQ: c\nA:\n<!--\nQ: d\nA:\n%%\nQ: e\nA: f')).toMatchObject({
    notes: [{ front: 'a', back: 'b' }, { back: '\\<!--' }, { back: '%%' }, { back: 'f' }],
    omitted: [{ why: 'Comments', names: ['%% hard %%', '%%', 'old'] }],
  });
});

test.each([
  '- C: consistency\n- A: availability\n- P: partitions',
  '- A: atomicity\n- C: consistency',
  'Two ends:\n- Front: items leave\n- Back: items enter',
])('the answer %j has no labels', (answer) => {
  for (const start of ['## What?\n', 'Q: What?\nA:\n', 'Q: What?\n']) {
    expect(sidesIn(`${start}${answer}\n\n${start.replace('What', 'Who')}You`)).toEqual([
      ['What?', answer],
      ['Who?', 'You'],
    ]);
  }
});

test('a question with links or highlights keeps the guid that its text has in a sheet', () => {
  const questions = ['Who checks the [[Fencing token|token]]?', 'Is ==this== so? %%hard%%'];
  const guidsWith = (sign: string): string[] =>
    read(questions.map((question) => `${question}${sign}So`).join('\n\n')).notes.map(({ guid }) => guid);
  expect(guidsWith('\t')).toEqual(['uyguY28-DGUc-EopxikJ', expect.any(String)]);
  for (const sign of ['::', '\n?\n']) expect(guidsWith(sign)).toEqual(guidsWith('\t'));
});

test.each([
  'My cards for the exam.\n\n| Question | Answer |\n|---|---|\n| lease | a lock |',
  'Question | Answer\n|---|---|\nlease | a lock',
])('the table %j is read', (text) => {
  expect(sidesIn(text, { name: 'cards.md' })).toEqual([['lease', 'a lock']]);
});

test('the name of a file, or a heading, says whether its commas divide cards', () => {
  const terms = 'lease, a lock that ends\ntoken, a number';
  expect(read(terms, { name: 'a.txt' }).notes).toHaveLength(2);
  expect(read(terms, { name: 'a.md' }).kind).toBe('refused');
  expect(read(`# Locks\n${terms}`).kind).toBe('refused');
  expect(
    read('# Locks\nfencing token, a number that grows.\nSplit brain, two leaders.', { name: 'a.CSV' }),
  ).toMatchObject({
    notes: [{ front: 'fencing token' }, { back: 'two leaders.' }],
    format: { separatorLooksWrong: false },
  });
});

test.each([
  ['long answers', ['Lease', 'Token'], 'It ends, they say. '.repeat(40).trim()],
  ['terms that a README has too', ['Setup', 'Usage'], 'Take it, then work.'],
])('a glossary with %s gives a card for each term', (_, terms, answer) => {
  const sides = terms.map((term) => [term, answer]);
  for (const name of ['a.md', 'a.txt']) expect(sidesIn(noteIn(forms.headings!, sides), { name })).toEqual(sides);
});

test.each([
  ['A _lease_ or a __lock__', 'A <em>lease</em> or a <strong>lock</strong>'],
  ['un*fair*', 'un<em>fair</em>'],
  ['2 \\* 3 in max_wait_ms', '2 * 3 in max_wait_ms'],
  ['_Set_ &amp; <code>NX</code> <span>it</span>', '<em>Set</em> &amp; <code>NX</code> it'],
  ['A List<String>', 'A List&lt;String&gt;'],
])('%s is Markdown on both sides of a .md file, in a note and in a table', (text, html) => {
  for (const file of [`## ${text}?\n${text}`, `| Question | Answer |\n|---|---|\n| ${text}? | ${text} |`]) {
    expect(sidesIn(file, { name: 'a.MD' }).flat().map(htmlOf)).toEqual([`<p>${html}?</p>`, `<p>${html}</p>`]);
  }
});

test.each([
  ['<ul><li>one</li><li>two</li></ul>', '<li>two</li>'],
  ['<p>one</p><p>two</p>', '<p>two</p>'],
  ['def __init__(self):\n  pass', '<code>def __init__(self):'],
  ['one<br>\ntwo', 'one<br>\ntwo'],
  ['    x = a*b*c', '<code>x = a*b*c'],
  ['_One_ <ul><li>a</li></ul>', '<p><em>One</em></p>\n<ul>\n<li>a</li>'],
  ['<ul><li>a</li></ul> _or_ <ol><li>b</li></ol>', '</ul>\n<p><em>or</em></p>\n<ol>'],
  ['> A _quote_', '<blockquote>\n<p>A <em>quote</em>'],
  ['*', '<p>*</p>'],
  ['42.', '<p>42.</p>'],
])('the answer %j in a .md file keeps its meaning', (answer, html) => {
  expect(htmlOf(read(`Q: What?\nA:\n${answer}`, { name: 'a.md' }).notes[0]!.back)).toContain(html);
});

test.each([
  'Leases matter, as clients pause.\n\nSee the paper, part 2 of it.\n\nTokens help, too.',
  'A client takes the lock, works for a while, and then\nreleases it. If it pauses for too long, the lease will\nend.',
  '# Locks\n- leases end, unless renewed\n- tokens rise, always',
  'lease => it ends, unless renewed\ntoken => it rises\nquorum => a majority',
  'lease: it ends, unless renewed\ntoken >> it rises, always',
  'Who checks it, and when?\nThe storage, always',
  'Set these.\n\n| Name | Default |\n| --- | --- |\n| ttl | 30 |\n| port | 80 |',
  '# Leases\nIn Redis, SET with NX takes a lock.\nAs Kleppmann says, GC pauses break it.',
  'Leases expire, so use fencing\nRedis is fast, but not safe\nIn practice, use etcd',
  'Locks are hard - especially across machines.\n\nLeases expire - so use fencing.',
  'However, a lease can end.\nTherefore, the store must check a token.',
  'A deck has 5,000 cards.\nThe log has 100,000 reviews.\nIt serves 15,000 evenings.',
  'A lease is a lock with an end, which the\nserver sets. When it pauses, the\nlease may end, so it checks a\ntoken, and refuses old writes.',
])('prose is refused, not cut at its commas: %#', (text) => {
  expect(read(text)).toMatchObject({ kind: 'refused', message: noKnownForm, format: { encoding: 'utf-8' } });
});

test.each(['x = a*b*c', '__init__(a)', 'SET lock:* a\n\n  KEYS *a*'])(
  'the indented answer %j is code in a .md file',
  (code) => {
    const note = `## What?\n\n${code.replace(/^/gm, '    ')}\n\n## Why?\nSo.`;
    expect(sidesIn(note, { name: 'a.md' })).toEqual([
      ['What?', `\`\`\`\n${code}\n\`\`\``],
      ['Why?', 'So.'],
    ]);
  },
);

test('indented prose stays prose in every form of a .md file', () => {
  for (const form of Object.values(forms)) expect(sidesIn(noteIn(form, cards), { name: 'a.md' })).toEqual(cards);
});

test.each(['Q: How many?\nA: > half', '| Q | A |\n|---|---|\n| How many? | > half |'])('%j has no quote', (text) => {
  expect(sidesIn(text, { name: 'a.md' })).toEqual([['How many?', '\\> half']]);
});

test.each(['|--|--|', '| :-: | - |', '|---|---|'])('the heads of two tables with the rule %s are no cards', (rule) => {
  const tables = cards.map((sides) => `## Locks\n| Term | Meaning |\n${rule}\n| ${sides.join(' | ')} |`);
  expect(sidesIn(tables.join('\n'), { name: 'a.md' })).toEqual(cards);
});

test('the example of the refusal works, and the learner can overrule the refusal', () => {
  expect(sidesIn(exampleNote)).toEqual([['What is a lease?', 'A lock that ends, unless it is renewed.']]);
  expect(sidesIn('Tokens help, too.', { separator: 'comma' })).toEqual([['Tokens help', 'too.']]);
});

test.each(['Q: one\tA: two', 'Q: one,A: two', '"Q: one","A: two\nQ: three\nA: four"'])(
  '%j is still a sheet',
  (text) => {
    expect(sidesIn(text)).toEqual([['Q: one', expect.stringMatching(/^A: two/)]]);
  },
);

test('no mix of these signs makes the reader fail, or makes a card without a question', { tags: 'slow' }, async () => {
  const signs =
    'Q:|A:|**|## |1. |- |> |?|::|==|[[|]]|```|---|<summary>|</details>|<!--|-->|%%|{{c1::|}}|x|, | |\n|\n|\n\n';
  const note = fc.string({ unit: fc.constantFrom(...signs.split('|')), maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(note, fc.constantFrom(undefined, 'notes'), (text, separator) => {
      const result = read(text, { separator });
      if (result.kind === 'refused') expect(result.message).toBe(noKnownForm);
      expect(result.notes.filter(({ front }) => !front.trim())).toEqual([]);
    }),
    { numRuns: 500 },
  );
});
