// The decision logic on a small tree: which question comes next, what is recommended, and what an address means.

import { describe, expect, it } from 'vitest';
import { parseAddress, practiceHref, wizardHref } from './address.ts';
import { type Flip, flipOf } from './flip.ts';
import { type Answers, type Candidate, no, type Tree, worse, yes } from './tree.ts';
import { candidatesAhead, mostQuestionsAhead, walk } from './walk.ts';

function candidate(id: string, verdicts: Candidate['verdicts'], alternatives: readonly string[]): Candidate {
  return {
    id,
    title: id,
    name: id,
    say: id,
    detail: id,
    because: id,
    watch: id,
    cost: `${id} costs something`,
    verdicts,
    alternatives: alternatives.map((one) => ({ id: one, when: `${one} now and then` })),
    lesson: 'decide',
    cites: [],
  };
}

const choice = (id: string) => ({ id, label: id.toUpperCase(), hint: '', short: id });

const unsure = { text: '', hint: '', yes: 'yes', no: 'no' };

/** Umbrella or coat? Rain decides, and only in rain it asks about the wind. */
const tree: Tree = {
  questions: [
    { id: 'rain', text: 'Does it rain?', why: '', unsure, choices: [choice('yes'), choice('no')] },
    {
      id: 'wind',
      text: 'Is it windy?',
      why: '',
      unsure,
      choices: [choice('yes'), choice('no')],
      when: [{ rain: ['yes'] }],
    },
    { id: 'cold', text: 'Is it cold?', why: '', unsure, choices: [choice('yes'), choice('no')] },
  ],
  candidates: [
    candidate(
      'umbrella',
      { rain: { yes: yes('keeps rain off'), no: no('nothing to keep off') }, wind: { yes: worse('turns inside out') } },
      ['coat'],
    ),
    candidate('nothing', { rain: { yes: worse('you get wet') }, cold: { yes: worse('you freeze') } }, [
      'umbrella',
      'coat',
    ]),
    candidate('coat', { wind: { yes: yes('stays on') } }, ['umbrella', 'nothing']),
    candidate('cape', { rain: { yes: yes('an old habit') }, cold: { yes: no('too thin'), no: worse('too much') } }, [
      'coat',
    ]),
  ],
  askedAbout: [],
  practices: [
    { when: { rain: ['yes'] }, question: 'wet' },
    { when: {}, question: 'dry' },
  ],
};

describe('walk', () => {
  it('asks the first question that has no answer, and none that does not matter', () => {
    expect(walk(tree, {})).toMatchObject({ kind: 'question', question: { id: 'rain' } });
    expect(walk(tree, { rain: 'yes' })).toMatchObject({ kind: 'question', question: { id: 'wind' } });
    expect(walk(tree, { rain: 'no' })).toMatchObject({ kind: 'question', question: { id: 'cold' } });
  });

  it('recommends the first candidate that no answer speaks against', () => {
    expect(walk(tree, { rain: 'yes', wind: 'no', cold: 'yes' })).toMatchObject({ candidate: { id: 'umbrella' } });
    expect(walk(tree, { rain: 'yes', wind: 'yes', cold: 'yes' })).toMatchObject({ candidate: { id: 'coat' } });
  });

  it('ignores an answer to a question that does not come up', () => {
    const dry = walk(tree, { rain: 'no', cold: 'yes' });
    expect(walk(tree, { rain: 'no', wind: 'yes', cold: 'yes' })).toEqual(dry);
  });

  it('treats an unknown choice as no answer', () => {
    expect(walk(tree, { rain: 'perhaps' })).toMatchObject({ kind: 'question', question: { id: 'rain' } });
  });

  it('names the strongest answer against a rejected candidate, or its cost if there is none', () => {
    const out = walk(tree, { rain: 'yes', wind: 'no', cold: 'yes' });
    if (out.kind !== 'outcome') throw new Error('expected an outcome');
    const of = (id: string) => out.rejections.find((one) => one.candidate.id === id);
    expect(of('cape')).toMatchObject({ grade: 'no', why: 'too thin', given: { question: { id: 'cold' } } });
    expect(of('nothing')).toMatchObject({ grade: 'worse', why: 'you get wet', given: { question: { id: 'rain' } } });
    expect(of('coat')).toMatchObject({ grade: 'outranked', why: 'coat costs something', given: null });
  });

  it('gives the reasons of the answers that support the recommendation', () => {
    expect(walk(tree, { rain: 'yes', wind: 'no', cold: 'yes' })).toMatchObject({ reasons: ['keeps rain off'] });
  });

  it('offers the first alternative that the answers do not rule out', () => {
    const out = walk(tree, { rain: 'no', cold: 'yes' });
    expect(out).toMatchObject({ candidate: { id: 'coat' }, alternative: { candidate: { id: 'nothing' } } });
  });

  it('picks the practice question that fits the answers', () => {
    expect(walk(tree, { rain: 'yes', wind: 'no', cold: 'yes' })).toMatchObject({ practice: { question: 'wet' } });
    expect(walk(tree, { rain: 'no', cold: 'yes' })).toMatchObject({ practice: { question: 'dry' } });
  });
});

describe('looking ahead', () => {
  it('counts the questions that can still come up, and the recommendations that are still possible', () => {
    expect(mostQuestionsAhead(tree, {})).toBe(3);
    expect(mostQuestionsAhead(tree, { rain: 'no' })).toBe(1);
    expect(candidatesAhead(tree, { rain: 'no' })).toMatchObject([{ id: 'nothing' }, { id: 'coat' }]);
    expect(mostQuestionsAhead(tree, { rain: 'no', cold: 'yes' })).toBe(0);
  });
});

describe('the flip', () => {
  function flipAt(answers: Answers, turningPoints: Tree['turningPoints'] = []): Flip | null {
    const outcome = walk(tree, answers);
    return outcome.kind === 'outcome' ? flipOf({ ...tree, turningPoints }, answers, outcome) : null;
  }

  it('is the last answer that changes the recommendation', () => {
    // Without wind the umbrella is still right, warm or cold.
    expect(flipAt({ rain: 'yes', wind: 'no', cold: 'yes' })).toMatchObject({
      answers: { rain: 'yes', wind: 'yes', cold: 'yes' },
      candidate: { id: 'coat' },
      isUsual: false,
    });
  });

  it('prefers a turning point, and assumes the first choice of a question that it opens', () => {
    expect(flipAt({ rain: 'no', cold: 'no' }, [{ to: { rain: ['yes'] } }])).toMatchObject({
      answers: { rain: 'yes', wind: 'assumed-yes', cold: 'no' },
      candidate: { id: 'coat' },
      isUsual: true,
    });
  });

  it('skips a change that can still lead to the same recommendation', () => {
    expect(flipAt({ rain: 'no', cold: 'yes' }, [{ to: { rain: ['yes'] } }])).toMatchObject({
      answers: { rain: 'no', cold: 'no' },
      candidate: { id: 'nothing' },
    });
  });
});

describe('the address', () => {
  const parse = (query: string) => parseAddress(tree, new URLSearchParams(query));

  it('keeps answers that do not matter now', () => {
    expect(parse('rain=no&wind=yes').answers).toEqual({ rain: 'no', wind: 'yes' });
    expect(wizardHref(tree, { wind: 'yes', rain: 'no' })).toBe('/wizard?rain=no&wind=yes');
  });

  it('leaves out unknown questions and choices, and reports them', () => {
    expect(parse('rain=hail&snow=yes&cold=no')).toEqual({
      answers: { cold: 'no' },
      ask: null,
      notices: [
        { kind: 'gone', key: 'rain', value: 'hail' },
        { kind: 'gone', key: 'snow', value: 'yes' },
      ],
    });
  });

  it('accepts neither of two answers to one question', () => {
    expect(parse('rain=yes&rain=no')).toMatchObject({ answers: {}, notices: [{ kind: 'twice', key: 'rain' }] });
    expect(parse('rain=yes&rain=yes')).toMatchObject({ answers: { rain: 'yes' }, notices: [] });
  });

  it('reads which question to show again, if it exists', () => {
    expect(parse('rain=no&ask=rain')).toMatchObject({ ask: 'rain', answers: { rain: 'no' }, notices: [] });
    expect(parse('ask=snow')).toMatchObject({ ask: null, notices: [{ kind: 'gone', key: 'ask', value: 'snow' }] });
  });

  it('is not confused by names that every object has', () => {
    expect(parse('constructor=yes&__proto__=yes').answers).toEqual({});
  });

  it('links to practice with the advised answer alone', () => {
    expect(practiceHref({ question: 'cron', answer: 'redis' })).toBe('/practice/cron/build?lock=redis');
  });
});
