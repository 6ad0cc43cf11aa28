// The words in which several demos tell their story.
import type { StoryWords } from '#lib/lock/index.ts';

export const bookingWords: StoryWords = {
  client: 'request',
  store: 'seat 14A',
  reads: 'sees it free',
  writes: 'sells',
  says: { read: 'sees that the seat is free', write: 'sells the seat' },
  afterWrite: { read: 'sees it sold' },
  harm: { 'no-double-effect': 'sold twice' },
};

export const chargeWords: StoryWords = {
  client: 'worker',
  store: 'payment provider',
  writes: 'charges',
  refused: 'charged only once',
  harm: { 'no-double-effect': 'charged twice' },
};

export const cronWords: StoryWords = {
  client: 'host',
  store: 'the 02:00 job',
  writes: 'runs it',
  lateClock: true,
  harm: { 'no-double-effect': 'runs twice' },
};

export const fileWords: StoryWords = { client: 'writer', store: 'file', writes: 'uploads' };

export const leaderWords: StoryWords = { client: 'leader', lock: 'lease', token: 'epoch' };

export const transferWords: StoryWords = { client: 'transfer', harm: { 'nobody-stuck': 'deadlock' } };

export const walletWords: StoryWords = {
  client: 'payment',
  store: 'Ann’s wallet',
  writes: 'pays €80',
  harm: { 'no-double-effect': '€160 spent' },
};
