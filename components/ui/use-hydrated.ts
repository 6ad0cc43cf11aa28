'use client';
import { useSyncExternalStore } from 'react';

const subscribeToNothing = () => () => {};
const inBrowser = () => true;
const onServer = () => false;

/** False on the server, and while React takes over the server's markup. */
export const useHydrated = (): boolean => useSyncExternalStore(subscribeToNothing, inBrowser, onServer);
