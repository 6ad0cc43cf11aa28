// The browser's offer to install the app. It can come before the page is hydrated, so a script in the head keeps it.
export type InstallOffer = Event & { prompt(): Promise<unknown> };

export const installScript = `addEventListener('beforeinstallprompt',function(e){window.installOffer=e})`;

export const earlyOffer = (): InstallOffer | null => (window as { installOffer?: InstallOffer }).installOffer ?? null;
