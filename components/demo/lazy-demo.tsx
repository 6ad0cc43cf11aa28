'use client';
// A server-rendered demo that is hydrated when the reader comes near or touches it. The server sends its first picture,
// with real text and links. The demo's code, engine included, is fetched later and takes over the same markup, so
// nothing jumps, and focus, opened folds, chosen values and a pressed button carry over (handover.tsx).
// React's own lazy hydration would send such a part at the end of a long page and move it into place by a script.
import { type ComponentType, lazy, startTransition, useCallback, useEffect, useRef, useState } from 'react';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import type { Posed } from '#lib/quiz/prediction.ts';
import { controls, Handover } from './handover.tsx';
import type { TunedProps } from './knobs/tuned-demo.tsx';
import { loadBackend } from './load-backend.ts';

type BodyProps = TunedProps & { readonly posed?: Posed | undefined };
type Body = ComponentType<BodyProps>;

/** Demos with the same key have the same body. */
const keyOf = ({ query, scenario, posed }: BodyProps): string => (query ? 'tuned' : `${scenario.backend} ${!posed}`);

async function fetchBody({ query, scenario, posed }: BodyProps): Promise<Body> {
  // A demo with knobs has all backends anyway.
  if (query) return (await import('./knobs/tuned-demo.tsx')).TunedDemo;
  if (posed) {
    const [{ PredictedDemo }, backend] = await Promise.all([
      import('./prediction-demo.tsx'),
      loadBackend(scenario.backend),
    ]);
    return (props) => <PredictedDemo {...props} posed={props.posed ?? posed} backend={backend} />;
  }
  const [{ DemoFigure }, backend] = await Promise.all([import('./demo.tsx'), loadBackend(scenario.backend)]);
  return (props) => <DemoFigure {...props} backend={backend} />;
}

/** The bodies that this page has fetched, so that a demo on the next page shows at once. */
const fetched = new Map<string, Body>();

/** The server sends nothing before the body is loaded. */
function serverBody(props: BodyProps): Body {
  const body = fetched.get(keyOf(props)) ?? lazy(async () => ({ default: await fetchBody(props) }));
  fetched.set(keyOf(props), body);
  return body;
}

/** Close enough to fetch a demo, once the reader has scrolled. */
const near = '600px 0px';
/** Before the first scroll, only visible demos are fetched, since the page is still busy. */
const inView = '0px';

type LazyDemoProps = BodyProps & {
  /** The page is about this demo, so it is fetched at once. */
  readonly eager?: boolean;
};

export function LazyDemo({ eager = false, ...props }: LazyDemoProps) {
  const [first] = useState(props);
  const hydrating = !useHydrated();
  const [fromServer] = useState(hydrating);
  const [LiveDemo, setLiveDemo] = useState<Body | null>(() => (hydrating ? null : (fetched.get(keyOf(props)) ?? null)));
  const [failed, setFailed] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const pressed = useRef<number | null>(null);
  const loading = useRef(false);

  const load = useCallback(async () => {
    if (loading.current) return;
    loading.current = true;
    setFailed(false);
    try {
      const body = fetched.get(keyOf(first)) ?? (await fetchBody(first));
      fetched.set(keyOf(first), body);
      const show = () => setLiveDemo(() => body);
      // A transition draws a long run without blocking the scrolling.
      if (eager) show();
      else startTransition(show);
    } catch {
      loading.current = false;
      setFailed(true);
    }
  }, [first, eager]);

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
    const ServerBody = serverBody(props);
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

/**
 * Calls `load` when the element comes into view, or near it once the reader has scrolled. Returns how to stop watching.
 */
function whenNear(element: Element, load: () => void): () => void {
  const watch = (rootMargin: string): IntersectionObserver => {
    const observer = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && load(), {
      rootMargin,
    });
    observer.observe(element);
    return observer;
  };
  let observer = watch(window.scrollY > 0 ? near : inView);
  const watchWider = () => {
    observer.disconnect();
    observer = watch(near);
  };
  window.addEventListener('scroll', watchWider, { once: true, passive: true });
  return () => {
    window.removeEventListener('scroll', watchWider);
    observer.disconnect();
  };
}
