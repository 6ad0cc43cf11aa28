// Reports changes to the page's nodes, also those made before the site's scripts arrived.
type EarlyChanges = { readonly observer: MutationObserver; readonly batches: MutationRecord[][] };

const watched: MutationObserverInit = { subtree: true, childList: true, characterDataOldValue: true };

/** Runs in the head. Like a translator, it waits until the page is parsed. */
export const earlyChangesScript = `document.addEventListener('readystatechange',()=>{const batches=[],observer=new MutationObserver(b=>batches.push(b));observer.observe(document.body,${JSON.stringify(watched)});window.fencepostChanges={observer,batches}},{once:true})`;

/** React's inline scripts put streamed content in the place of a <template>. That must not be undone. */
function withoutStreaming(records: readonly MutationRecord[]): MutationRecord[] {
  const streamed = records.filter(({ removedNodes }) => [...removedNodes].some((node) => node.nodeName === 'TEMPLATE'));
  return records.filter(({ target }) => !streamed.some((record) => record.target === target));
}

export function watchChanges(listener: (records: readonly MutationRecord[]) => void): MutationObserver {
  const observer = new MutationObserver(listener);
  function start(): void {
    observer.observe(document.body, watched);
    const early = (window as { fencepostChanges?: EarlyChanges }).fencepostChanges;
    if (!early) return;
    listener(withoutStreaming([...early.batches.splice(0).flat(), ...early.observer.takeRecords()]));
    early.observer.disconnect();
  }
  if (document.readyState === 'loading') document.addEventListener('readystatechange', start, { once: true });
  else start();
  return observer;
}
