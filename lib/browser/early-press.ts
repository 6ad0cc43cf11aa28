// Keeps a press made before hydration. The server renders the first card, so its button shows before it can work.
type EarlyPress = { readonly listening: AbortController; button?: HTMLElement };

/**
 * Runs in the head. It notes a click on a button inside `data-early-press`, or on a link or button that has it. Where
 * that is `space`, the key counts too. The default is prevented, or a form would load the page again. Every form that
 * posts waits too, because behind some proxies only a script can prove that the post comes from this site.
 *
 * It listens in the capture phase, because React stops events while hydration waits for a script. It then stops the
 * event itself, or React could handle both the press and its replay.
 *
 * If a script fails to load, hydration may never come, so forms and links work as they do without scripts.
 */
export const earlyPressScript = `{const p=window.fencepostPress={listening:new AbortController},o={capture:true,signal:p.listening.signal},n=(e,b)=>{if(b){e.preventDefault();e.stopPropagation();p.button=b}};addEventListener('click',e=>n(e,e.target.closest('[data-early-press] button,:is(a,button)[data-early-press]')),o);addEventListener('submit',e=>n(e,e.target.method=='post'&&e.submitter),o);addEventListener('keydown',e=>n(e,e.key==' '&&e.target==document.body&&document.querySelector('[data-early-press=space] button')),o);addEventListener('error',e=>{if(e.target.tagName=='SCRIPT'){p.listening.abort();p.button?.click();delete p.button}},o)}`;

/** If hydration has replaced the button, for instance with that of another card, the press is dropped. */
export function replayEarlyPress(): void {
  const press = (window as { fencepostPress?: EarlyPress }).fencepostPress;
  press?.listening.abort();
  if (press?.button?.isConnected) press.button.click();
}
