// The practice questions as Practice lists them. Each question is in one group.

export const questionGroups: readonly { readonly title: string; readonly ids: readonly string[] }[] = [
  { title: 'Locks', ids: ['which-lock', 'redis-lock', 'file', 'lock-service'] },
  { title: 'Payments', ids: ['payments', 'transfer', 'order-saga', 'double-charge'] },
  { title: 'Leaders and jobs', ids: ['leader', 'cron', 'long-job', 'kubernetes-leader'] },
  { title: 'Bookings and traffic', ids: ['booking', 'hotel-stay', 'flash-sale', 'rate-limit', 'cache-stampede'] },
];
