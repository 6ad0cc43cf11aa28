// A learner's chapters and answers, with only the fields that decide what comes next.
export const named = (id: string) => ({ id, title: id });

export const answerTo = (id: string, more: object = {}) => ({
  question: named(id),
  state: 'once',
  at: 1,
  last: { share: 1 },
  ...more,
});

export const row = (id: string, reading: string, answer?: object) => ({
  ...named(id),
  reading,
  aside: 0,
  question: named(id),
  answer: answer ? answerTo(id, answer) : null,
});

/** It needs nothing today, so the chapters' questions come next. */
export const classicDone = answerTo('which-lock', { state: 'ready', hasFilledTemplate: true, at: 0 });
