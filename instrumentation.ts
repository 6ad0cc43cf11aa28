// Next runs this once when the server starts.
export async function register(): Promise<void> {
  // Keep this condition as it is. Next also builds this file for a runtime without Node, and leaves out the code after this condition
  // there.
  if (process.env.NEXT_RUNTIME === 'nodejs') {
    if (process.env.NEXT_PHASE === 'phase-production-build') return;
    const { setDatabase } = await import('#lib/node/store/database.ts');
    const { openSqlite } = await import('#lib/node/store/sqlite/open.ts');
    setDatabase(() => openSqlite(process.env.DATABASE_URL?.slice('file:'.length) ?? ''));
    if (process.env.NODE_ENV !== 'production') return;
    const { offerSite } = await import('#lib/node/server/http/site.ts');
    offerSite((await import('./app/api/direct-routes.ts')).directRoutes);
  }
}
