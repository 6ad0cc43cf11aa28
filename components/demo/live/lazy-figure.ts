'use client';
import dynamic from 'next/dynamic';

/** For a route on which only some pages have a live demo. */
export const LazyLiveFigure = dynamic(() => import('./live-figure.tsx').then((file) => file.LiveFigure));
