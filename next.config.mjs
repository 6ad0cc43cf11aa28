// Next.js settings. Few on purpose: content is evaluated by our own loader, so no MDX plugin has to be named here.
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

const { version } = JSON.parse(readFileSync(new URL('./package.json', import.meta.url), 'utf8'));

/** As in content/moved.yaml, which an installed site cannot parse here. The browser keeps the address's anchor. */
const removedLessons = {
  alternatives: 'use-cases?section=when-can-the-store-replace-the-lock',
  'answer-template': 'trade-offs?section=how-to-say-it-in-the-interview',
  'bathroom-key': 'redis?section=acquire',
  chubby: 'other-services?section=chubby',
  consul: 'other-services?section=consul',
  decide: 'trade-offs',
  'delayed-packets': 'sealing?section=a-write-that-outlives-its-lock',
  dynamodb: 'other-services?section=dynamodb',
  failover: 'redis-client?section=does-wait-fix-it',
  'follow-ups': 'scale',
  hazelcast: 'other-services?section=hazelcast',
  'jepsen-etcd': 'etcd?section=what-jepsen-found',
  'need-a-lock': 'use-cases?section=start-with-the-rule',
  numbers: 'leases?section=choosing-the-number',
  options: 'trade-offs?section=five-locks-one-fault',
  'other-mistakes': 'common-mistakes',
  pauses: 'sealing?section=five-causes-of-pauses',
  properties: 'lock-service',
  'recall-table': 'trade-offs?section=how-to-say-it-in-the-interview',
  redlock: 'redlock-debate',
  'safety-and-liveness': 'lock-service?section=safety-and-liveness',
  spanner: 'other-services?section=spanner',
  'thirty-seconds': 'seat-14a?section=would-a-lock-work',
  'three-mistakes': 'common-mistakes',
};

/** The sections of the chapter Use cases that once were pages. */
const useCases = {
  booking: 'booking-the-seat-sold-twice',
  payments: 'payments-the-card-charged-twice',
  leader: 'leader-election-two-leaders',
  cron: 'cron-jobs-the-job-that-ran-twice',
  'rate-limit': 'rate-limits-the-lost-count',
  file: 'files-and-objects',
};

/** @type {import('next').NextConfig} */
export default {
  images: { unoptimized: true },
  env: { FENCEPOST_VERSION: version },
  poweredByHeader: false,
  // React's Link header names what a page preloads. The default is more than the 4 kB that nginx allows for headers.
  reactMaxHeadersLength: 500,
  devIndicators: false,
  allowedDevOrigins: [URL.parse(process.env.NEXTAUTH_URL ?? '')?.hostname ?? 'localhost'],
  // Otherwise `next dev` writes an AGENTS.md into the project.
  agentRules: false,
  experimental: {
    agentUpgrade: false,
    // Next would leave one core idle while it renders. Each worker reads the whole course, so many gain nothing.
    cpus: Math.min(availableParallelism(), 4),
    // The site must not write into its own folder, which may belong to another user.
    isrFlushToDisk: false,
    // Loading every page at the start would take seconds.
    preloadEntriesOnStart: false,
    // None of these is read often enough to be worth its time in the first build.
    turbopackFileSystemCacheForBuild: false,
    turbopackSourceMaps: false,
    turbopackInputSourceMaps: false,
  },
  enablePrerenderSourceMaps: false,
  reactStrictMode: true,
  // Types are checked by npm test; checking them again would only make the first npm start slower.
  typescript: { ignoreBuildErrors: true },
  turbopack: { root: import.meta.dirname },
  // Released addresses of pages that others have taken in.
  redirects: async () => [
    { source: '/map', destination: '/lessons', permanent: true },
    { source: '/use-cases', destination: '/lessons/use-cases', permanent: true },
    ...Object.entries(useCases).map(([id, anchor]) => ({
      source: `/use-cases/${id}`,
      destination: `/lessons/use-cases#${anchor}`,
      permanent: true,
    })),
    // The browser keeps the anchor, which names a drill.
    { source: '/drills', destination: '/quiz?kind=drills', permanent: true },
    ...['lock', 'use', 'fault', 'breaks'].map((key) => ({
      source: '/demos',
      has: [{ type: 'query', key }],
      destination: '/demos/scripted',
      permanent: true,
    })),
    { source: '/demos/experiment', destination: '/demos/playground', permanent: true },
    { source: '/demos/:list(break|fix)', destination: '/demos/puzzles', permanent: true },
    { source: '/practice/:list(code|puzzles)', destination: '/demos/puzzles', permanent: true },
    ...Object.entries(removedLessons).map(([slug, now]) => ({
      source: `/lessons/${slug}`,
      destination: `/lessons/${now}`,
      permanent: true,
    })),
  ],
  // Earlier releases rendered chosen cards there.
  rewrites: async () => [{ source: '/review/chosen', destination: '/review' }],
};
