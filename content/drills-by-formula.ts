// Numeric drills that ask for one number, so each can also be a recall card. Their examples differ from those in the
// lessons and their questions.
import { type Drill, ms, s } from '#lib/quiz/drill.ts';

const majorityOf = (nodes: number) => Math.floor(nodes / 2) + 1;

export const formulaDrills: readonly Drill[] = [
  {
    id: 'redlock-votes-left',
    title: 'Redlock: votes still needed',
    remember: 'A majority is more than half of all servers, so exactly half is not enough.',
    lesson: 'redlock-debate',
    heading: 'what-redlock-is',
    cites: ['redis-locks'],
    make: (pick) => {
      const n = pick(9, 11, 13, 8, 15, 12);
      const majority = majorityOf(n);
      const left = pick(2, 1, 3, 4);
      const yes = majority - left;
      return {
        question: `Redlock runs on ${n} servers, and ${yes} of them said yes. How many more votes do you need for a quorum?`,
        asked: [{ label: 'More', answer: left }],
        working: [
          `A quorum is ${majority} of the ${n} servers, so the number of missing votes is ${majority} − ${yes} = ${left}.`,
        ],
      };
    },
  },
  {
    id: 'redlock-may-still-fail',
    title: 'Redlock: how many more may fail',
    remember: 'Servers that are down do not make Redlock’s majority any smaller.',
    lesson: 'redlock-debate',
    heading: 'what-redlock-is',
    cites: ['redis-locks'],
    make: (pick) => {
      const n = pick(9, 11, 13, 8, 10, 15);
      const majority = majorityOf(n);
      const down = pick(1, 2, 3);
      const maxDown = n - majority;
      return {
        question: `Redlock runs on ${n} servers, with ${down} already down. How many more can fail and still leave a quorum?`,
        asked: [{ label: 'More', answer: maxDown - down }],
        working: [
          `You have ${n - down} servers up, and a quorum needs ${majority}, so you can lose ${n - down} − ${majority} = ${maxDown - down} more.`,
        ],
      };
    },
  },
  {
    id: 'lease-least-ttl',
    title: 'Leases: the smallest TTL',
    remember: 'A TTL must cover the pause, a margin, one interval, and one more for each lost renewal.',
    lesson: 'leases',
    heading: 'choosing-the-number',
    cites: [],
    make: (pick) => {
      const pause = pick(6, 4, 10, 12);
      const lost = pick(1, 2, 3);
      const period = pick(4, 3, 5);
      const slack = pick(1, 2);
      const ttl = pause + (lost + 1) * period + slack;
      const renewals = lost === 1 ? '1 lost renewal' : `${lost} lost renewals`;
      return {
        question: `What minimum TTL survives a pause of ${s(pause)} and ${renewals}? You renew every ${s(period)} and allow ${s(slack)} for latency and drift.`,
        asked: [{ label: 'TTL', answer: ttl, unit: 's' }],
        working: [
          `Add the pause, ${lost + 1} intervals (${lost} lost, one successful) and the margin: ${pause} + ${lost + 1} × ${period} + ${slack} = ${s(ttl)}.`,
        ],
      };
    },
  },
  {
    id: 'lease-renew-every',
    title: 'Leases: how often to renew',
    remember: 'To keep one interval spare, divide the lease by the number of lost renewals plus two.',
    lesson: 'redis',
    heading: 'when-the-work-takes-longer-than-the-lease',
    cites: ['etcd-src'],
    make: (pick) => {
      const period = pick(10, 5, 6, 8, 4, 12);
      const lost = pick(2, 1, 3);
      const ttl = period * (lost + 2);
      const renewals = lost === 1 ? '1 lost renewal' : `${lost} lost renewals in a row`;
      return {
        question: `A lease of ${s(ttl)} is renewed at a fixed interval. It must survive ${renewals}, with a margin of one interval. What is the longest interval?`,
        asked: [{ label: 'At most', answer: period, unit: 's' }],
        working: [
          `The lease covers ${lost + 2} intervals (${lost} lost, one successful, one spare), so each lasts ${ttl} ÷ ${lost + 2} = ${s(period)}.`,
        ],
      };
    },
  },
  {
    id: 'lease-stop-by',
    title: 'Leases: when the holder stops',
    remember: 'A lease counts from when you sent its renewal. Stop one margin before its end.',
    lesson: 'leases',
    heading: 'when-the-holder-must-stop',
    cites: ['ddb-lock'],
    make: (pick) => {
      const ttl = pick(20, 30, 15, 60);
      const sent = pick(12, 25, 33);
      const answered = sent + pick(2, 1);
      const margin = pick(3, 2, 5);
      const stop = sent + ttl - margin;
      return {
        question: `Your last renewal was sent at second ${sent} and confirmed at ${answered}. The lease is ${s(ttl)} and your margin is ${s(margin)}. By which second must you stop?`,
        asked: [{ label: 'Second', answer: stop }],
        working: [
          `The lease counts from when you sent the renewal, so stop at second ${sent} + ${ttl} − ${margin} = ${stop}.`,
        ],
      };
    },
  },
  {
    id: 'delayed-restart',
    title: 'Redis: a delayed restart',
    remember: 'A server that forgot its locks must stay offline until the longest TTL has passed since the crash.',
    lesson: 'redis-client',
    heading: 'a-restart-can-lose-locks-too',
    cites: ['redis-locks'],
    make: (pick) => {
      const ttl = pick(20, 60, 45, 40);
      const since = pick(6, 12, 15, 9);
      return {
        question: `A Redis lock server without persistence crashed ${s(since)} ago. The longest TTL in use is ${s(ttl)}. How much longer must it stay offline?`,
        asked: [{ label: 'Offline for', answer: ttl - since, unit: 's' }],
        working: [
          `A lock that was granted just before the crash still has ${ttl} − ${since} = ${s(ttl - since)} left.`,
        ],
      };
    },
  },
  {
    id: 'clock-rate-margin',
    title: 'Clocks: how early to stop',
    remember: 'Stop early by the share of the lease by which your clock may run slow.',
    lesson: 'clocks',
    heading: 'rates',
    cites: [],
    make: (pick) => {
      const lease = pick(20, 10, 40, 50);
      const percent = pick(2, 1, 3, 5);
      const margin = lease * percent * 10;
      return {
        question: `The holder’s clock may run up to ${percent}% slower than the server’s. The lease is ${s(lease)}. On its own clock, how long before expiry must the holder stop?`,
        asked: [{ label: 'Before expiry', answer: margin, unit: 'ms' }],
        working: [
          `The clock can lose ${percent}% of the lease, which is ${lease * 1_000} × ${percent} ÷ 100 = ${ms(margin)}.`,
        ],
      };
    },
  },
  {
    id: 'split-row',
    title: 'SQL: splitting a hot row',
    remember: 'Splitting the stock over equally busy rows multiplies the rate by their number.',
    lesson: 'scale',
    heading: 'hot-rows',
    cites: [],
    make: (pick) => {
      const length = pick(10, 20, 8, 25);
      const rows = pick(3, 2, 4, 10);
      const each = 1_000 / length;
      return {
        question: `The stock is split over ${rows} rows, all equally busy, and each sale locks one of them for ${ms(length)}. What is the maximum number of sales per second?`,
        asked: [{ label: 'At most', answer: rows * each, unit: 'per second' }],
        working: [
          `Each row allows ${each} sales a second, so ${rows} rows allow ${rows} × ${each} = ${rows * each} sales.`,
        ],
      };
    },
  },
  {
    id: 'client-go-latest-takeover',
    title: 'Kubernetes: the latest takeover',
    remember: 'A takeover can take the lease plus two of a follower’s longest waits.',
    lesson: 'kubernetes-lease',
    heading: 'how-long-a-failover-takes',
    cites: ['clientgo-le'],
    make: (pick) => {
      const lease = pick(30, 40, 60, 45, 50);
      const retry = pick(5, 10, 15);
      // The period, and up to 1.2 times as much: see the drill about jitter.
      const look = (retry * 22) / 10;
      const latest = lease + 2 * look;
      return {
        question: `A client-go leader renews its ${s(lease)} lease and dies. Followers poll every ${s(retry)}, or up to 2.2 times that with jitter. How long can the takeover take?`,
        asked: [{ label: 'Latest takeover', answer: latest, unit: 's' }],
        working: [
          `Followers can notice both renewal and expiry ${s(look)} late, which makes ${look} + ${lease} + ${look} = ${s(latest)}.`,
        ],
      };
    },
  },
  {
    id: 'dynamodb-takeover-at',
    title: 'DynamoDB: the moment of takeover',
    remember: 'A waiter for a DynamoDB lock counts the lease from its own first read.',
    lesson: 'other-services',
    heading: 'taking-over-a-dynamodb-lock',
    cites: ['ddb-lock'],
    make: (pick) => {
      const lease = pick(10, 20, 30, 15);
      const crash = pick(4, 2, 6);
      const seen = crash + pick(3, 9, 5);
      return {
        question: `A DynamoDB lock has a ${s(lease)} lease. The holder dies at second ${crash}, and a waiter first reads the item at second ${seen}. At which second can it first take over?`,
        asked: [{ label: 'Second', answer: seen + lease }],
        working: [
          `The waiter counts a full lease from its first read, so it waits until second ${seen} + ${lease} = ${seen + lease}.`,
        ],
      };
    },
  },
];
