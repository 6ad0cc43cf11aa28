// Scripts that run in the head: they put the chosen theme and depth on <html> before the first paint, and tell the
// server the time zone. This must not be a client file: React would render the texts only when that file has loaded,
// and draw the document again.

export const themeKey = 'fencepost-theme';
export const depthKey = 'fencepost-depth';

/** Without a choice or without script, the system's theme applies. */
const themeScript = `try{var t=localStorage.getItem('${themeKey}');if(t==='light'||t==='dark')document.documentElement.dataset.theme=t}catch(e){}`;

/** Without a choice or without script, the level is senior. */
const depthScript = `try{var d=localStorage.getItem('${depthKey}');if(d==='mid'||d==='staff')document.documentElement.dataset.depth=d}catch(e){}`;

/** Runs after the content. The server opens a lesson's folds for seniors; this adjusts them before hydration. */
export const foldScript = `{const d=document.documentElement.dataset.depth;if(d)for(const f of document.querySelectorAll('[data-passage]'))f.open=d==='staff'}`;

/**
 * The cookie that tells the server a browser's time zone: a learner's day begins at 4 in the morning where they are.
 */
export const zoneCookie = (zone: string) => `fencepost-zone=${zone};path=/;max-age=31536000;samesite=lax`;

/** In the head, so that the cookie is set before the page sends its first request. */
export const zoneScript = `try{document.cookie='${zoneCookie("'+Intl.DateTimeFormat().resolvedOptions().timeZone+'")}'}catch(e){}`;

/** Matches all that this site stores in a browser. Other apps may share its origin, as on localhost. */
export const ownName = /^fencepost[-.]/;

export const resetKey = 'fencepost-reset';

/** Notes the mark of tab-reset.ts, and empties what this tab has stored under an earlier one. */
const resetScript = `try{var r=window.fencepostReset=localStorage.getItem('${resetKey}');if(r&&r!==sessionStorage.getItem('${resetKey}')){for(var k of Object.keys(sessionStorage))if(${ownName}.test(k))sessionStorage.removeItem(k);sessionStorage.setItem('${resetKey}',r)}}catch(e){}`;

/** Joined, since each script adds a hash to a page's headers. Every part catches its own errors. */
export const headScript = [themeScript, depthScript, zoneScript, resetScript].join(';');
