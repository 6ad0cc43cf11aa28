'use client';
// A server-rendered demo that is hydrated when the reader comes near or touches it. The server sends its first picture, with real
// text and links. The demo's code, engine included, is fetched later and takes over the same markup, so nothing jumps, and focus,
// opened folds, chosen values and a pressed button carry over (handover.tsx).
// React's own lazy hydration would send such a part at the end of a long page and move it into place by a script.
import {
  type ComponentType,
  lazy,
  startTransition,
  useCallback,
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { hasBackend } from '#lib/lock/index.ts';
import type { Posed } from '#lib/quiz/prediction.ts';
import { controls, Handover } from './handover.tsx';
import type { TunedProps } from './knobs/tuned-demo.tsx';
import { loadAllBackends, loadBackend } from './load-backend.ts';
import type { DemoProps } from './player/demo-view.tsx';

type BodyProps = DemoProps & TunedProps & { readonly posed?: Posed | undefined };
type Body = ComponentType<BodyProps>;
type Kind = 'plain' | 'tuned';

const fetchBody: { readonly [kind in Kind]: () => Promise<Body> } = {
  plain: () => import('./prediction-demo.tsx').then(({ DemoBody }) => DemoBody),
  tuned: () => import('./knobs/tuned-demo.tsx').then(({ TunedDemo }) => TunedDemo),
};
/** The components that this page has fetched, so that a demo on the next page shows at once. */
const fetched: { [kind in Kind]?: Body } = {};
/** Only the server renders these. It sends nothing before they are loaded. */
const serverBodies = {
  plain: lazy(() => Promise.all([fetchBody.plain(), loadAllBackends()]).then(([body]) => ({ default: body }))),
  tuned: lazy(() => fetchBody.tuned().then((body) => ({ default: body }))),
};

/** Close enough to fetch a demo, once the reader has scrolled. */
const NEAR = '600px 0px';
/** Before the first scroll, only visible demos are fetched, since the page is still busy. */
const IN_VIEW = '0px';

const subscribeToNothing = () => () => {};
const onServer = () => true;
const inBrowser = () => false;

type LazyDemoProps = BodyProps & {
  /** The page is about this demo, so it is fetched at once. */
  readonly eager?: boolean;
};

export function LazyDemo({ eager = false, ...props }: LazyDemoProps) {
  const kind: Kind = props.query === undefined ? 'plain' : 'tuned';
  const { backend } = props.scenario;
  const hydrating = useSyncExternalStore(subscribeToNothing, inBrowser, onServer);
  const [fromServer] = useState(hydrating);
  const [LiveDemo, setLiveDemo] = useState<Body | null>(() =>
    hydrating || !hasBackend(backend) ? null : (fetched[kind] ?? null),
  );
  const [failed, setFailed] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const pressed = useRef<number | null>(null);
  const loading = useRef(false);

  const load = useCallback(async () => {
    if (loading.current) return;
    loading.current = true;
    setFailed(false);
    try {
      // A demo with knobs has all backends anyway.
      const [body] = await Promise.all([fetchBody[kind](), kind === 'plain' && loadBackend(backend)]);
      fetched[kind] = body;
      const show = () => setLiveDemo(() => body);
      // A transition draws a long run without blocking the scrolling.
      if (eager) show();
      else startTransition(show);
    } catch {
      loading.current = false;
      setFailed(true);
    }
  }, [kind, eager, backend]);

  const live = LiveDemo !== null;
  useEffect(() => {
    if (live || !box.current) return;
    // After a navigation in the browser, there is no server-rendered picture to show meanwhile.
    if (eager || !fromServer) {
      void load();
      return;
    }
    return whenNear(box.current, load);
  }, [live, eager, fromServer, load]);

  if (typeof window === 'undefined') {
    const ServerBody = serverBodies[kind];
    return (
      <div data-not-hydrated="">
        <ServerBody {...props} />
      </div>
    );
  }
  if (LiveDemo) {
    return (
      <Handover box={box} pressed={pressed} done>
        <div ref={box} key="live">
          <LiveDemo {...props} />
        </div>
      </Handover>
    );
  }
  const loadOnTouch = {
    onPointerDown: load,
    onFocus: load,
    onClickCapture: (event: React.MouseEvent) => {
      void load();
      const button = (event.target as Element).closest('button');
      if (!button || !box.current) return;
      // Pressed again when the demo is there.
      event.preventDefault();
      pressed.current = controls(box.current).indexOf(button);
    },
  };
  return (
    <Handover box={box} pressed={pressed} done={false}>
      {fromServer ? (
        <div
          ref={box}
          data-not-hydrated=""
          {...loadOnTouch}
          suppressHydrationWarning
          // biome-ignore lint/security/noDangerouslySetInnerHtml: React keeps what the server has put there
          dangerouslySetInnerHTML={{ __html: '' }}
        />
      ) : (
        <div ref={box} className="min-h-96" />
      )}
      {failed && <p role="status">The demo did not load. Press it to try again.</p>}
    </Handover>
  );
}

/** Calls `load` when the element comes into view, or near it once the reader has scrolled. Returns how to stop watching. */
function whenNear(element: Element, load: () => void): () => void {
  const watch = (rootMargin: string): IntersectionObserver => {
    const observer = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && load(), {
      rootMargin,
    });
    observer.observe(element);
    return observer;
  };
  let observer = watch(window.scrollY > 0 ? NEAR : IN_VIEW);
  const watchWider = () => {
    observer.disconnect();
    observer = watch(NEAR);
  };
  window.addEventListener('scroll', watchWider, { once: true, passive: true });
  return () => {
    window.removeEventListener('scroll', watchWider);
    observer.disconnect();
  };
}
