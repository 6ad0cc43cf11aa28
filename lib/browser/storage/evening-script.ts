// Marks <html> before the first paint if an evening is under way, so that the session's bar replaces the site's header
// without a layout shift.
export const tonightKey = 'fencepost-tonight';

/** Runs in the head. The home page has no bar, since leaving the evening leads there. */
export const tonightScript = `try{var e=JSON.parse(localStorage.getItem('${tonightKey}'));if(e&&e.evening.ends>Date.now()&&location.pathname!='/')document.documentElement.dataset.tonight=''}catch(e){}`;
