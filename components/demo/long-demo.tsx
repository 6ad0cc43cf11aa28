'use client';
// A demo that only the browser computes: see lib/demo/long-run.ts.
import dynamic from 'next/dynamic';

export const LongDemo = dynamic(() => import('./asked-demo.tsx').then(({ AskedDemo }) => AskedDemo), {
  ssr: false,
  loading: () => (
    <p role="status" className="min-h-svh">
      Computing a long demo… <noscript>It needs JavaScript.</noscript>
    </p>
  ),
});
