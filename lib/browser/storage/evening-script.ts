// Marks <html> before the first paint if an evening is under way, so that the session's bar replaces the site's header
// without a layout shift.
export const tonightKey = 'fencepost-tonight';

/** On <html>, it hides tonight's lesson until that is cut into screens. */
export const openingMark = 'data-opening-lesson';

/** Runs in the head. The home page has no bar, since leaving the evening leads there. */
export const tonightScript = `try{var e=JSON.parse(localStorage.getItem('${tonightKey}')),h=document.documentElement;if(e&&e.evening.ends>Date.now()&&location.pathname!='/'){h.dataset.tonight='';var s=e.evening.steps.find(s=>s.state=='open');if(s.passages&&location.pathname=='/lessons/'+s.id)h.setAttribute('${openingMark}','')}}catch(e){}`;
