// The reason, and slips about products and terms that can occur in any question, so that no rubric lists them. A phrase
// never earns praise.
import { claims, says } from '../mentions.ts';
import type { Given, Rule } from './rule.ts';

const failover =
  /fail(s|ed|ing)?[ -]?over|replica|promot|(primary|master|node|redis) (dies|crash|fails|goes|is lost)|lose(s)? (the|a) (key|lock)/i;
const spokenTtl = /\bttl\b|expir|\blease/i;
const spokenFencing = /fenc|\btokens?\b/i;

/** Which of the three things that a Redis answer must mention are present, as blanks or in words. */
function redisMentions({ blanks, text, backstop }: Given) {
  return {
    ttl: blanks.ttlSeconds !== null || says(text, spokenTtl),
    failover: failover.test(text) || backstop,
    fencing: (blanks.fencing !== null && blanks.fencing !== 'none') || spokenFencing.test(text) || backstop,
  };
}

export const wordRules: readonly Rule[] = [
  {
    id: 'reason-blank',
    field: 'reason',
    severity: 'weak',
    lesson: 'answer-template',
    check: ({ blanks }) =>
      blanks.reason.trim() === ''
        ? {
            finding: 'You give no reason.',
            why: 'Interviewers care most about your reasoning. Say what could go wrong, and whether a duplicate does harm or only wastes work.',
          }
        : null,
  },
  {
    id: 'reason-too-little',
    field: 'reason',
    severity: 'weak',
    lesson: 'answer-template',
    check: ({ tooLittle }) =>
      tooLittle.includes('reason')
        ? {
            finding: 'Your reason says too little.',
            why: 'Use a whole sentence. Name a failure, and say how your choice handles it.',
          }
        : null,
  },
  {
    id: 'just-setnx',
    field: 'reason',
    severity: 'wrong',
    lesson: 'three-mistakes',
    check: (given) => {
      if (given.blanks.lock !== 'redis' || given.blanks.reason.trim() === '') return null;
      const heard = redisMentions(given);
      if (heard.ttl || heard.failover || heard.fencing) return null;
      return {
        finding: 'This sounds like “just use SETNX”. You do not mention a TTL, a failover or a paused holder.',
        why: 'Cover all three. A Redis lock can expire while its holder is paused, and a failover can lose it because replication is asynchronous.',
      };
    },
  },
  {
    id: 'failover-unsaid',
    field: 'reason',
    severity: 'weak',
    lesson: 'options',
    check: (given) => {
      if (given.blanks.lock !== 'redis' || given.blanks.reason.trim() === '') return null;
      const heard = redisMentions(given);
      if (heard.failover || !(heard.ttl || heard.fencing)) return null;
      return {
        finding: 'You do not say what happens to the lock when Redis fails over.',
        why: 'Replication is asynchronous: the promoted replica may not have the key, and then a second client gets the lock. Say what that costs here.',
      };
    },
  },
  {
    id: 'setnx-command',
    field: 'reason',
    severity: 'weak',
    lesson: 'options',
    check: ({ text }) =>
      says(text, /\bsetnx\b/i)
        ? {
            finding: 'SETNX is deprecated, and it sets no expiry.',
            why: 'Use SET key unique-value NX PX 30000. It acquires the lock, marks it as yours and sets the expiry in one step. A crash between SETNX and EXPIRE leaves a lock that never expires.',
          }
        : null,
  },
  {
    id: 'bare-delete',
    field: 'reason',
    severity: 'weak',
    lesson: 'options',
    check: ({ text, blanks }) =>
      (blanks.lock === 'redis' || blanks.lock === 'redlock') &&
      says(text, /\bDEL\b|\bdeletes? (the|its) (key|lock)\b/) &&
      !/compare|unique|own value|script|lua|only (if|when|while)|still|match/i.test(text)
        ? {
            finding: 'A plain delete can remove the next holder’s lock.',
            why: 'If your lock has expired, the key may belong to another client. Store a unique value when you acquire the lock, and release it with compare-and-delete.',
          }
        : null,
  },
  {
    id: 'truetime-lock',
    field: 'reason',
    severity: 'wrong',
    lesson: 'options',
    check: ({ text, blanks }) =>
      claims(text, /true ?time['’s]* locks?\b/i) ||
      (blanks.lock === 'spanner' &&
        claims(text, /true ?time/i) &&
        !/timestamp|commit|order|external|two-phase/i.test(text))
        ? {
            finding: 'There is no TrueTime lock.',
            why: 'By default, Spanner uses two-phase locking. TrueTime chooses commit timestamps, and commit wait makes their order match real time.',
          }
        : null,
  },
  {
    id: 'deadlock-word',
    field: 'reason',
    severity: 'weak',
    lesson: 'leases',
    check: ({ text }) =>
      claims(text, /\b(ttl|lease|expir\w*) (\w+ ){0,2}(prevent|avoid|solv|stop|break)\w* (\w+ )?dead-?lock/i)
        ? {
            finding: 'A TTL is meant for crashed holders, not for deadlocks.',
            why: 'A TTL limits the outage after a crash. In a deadlock, two clients each wait for the other’s lock. Prevent that by always acquiring locks in the same order.',
          }
        : null,
  },
];
