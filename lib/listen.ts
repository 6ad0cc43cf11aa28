// Listeners that return how to stop them, as effects and `useSyncExternalStore` want it.

type Stop = () => void;
type Listener<Name> = (event: Name extends keyof WindowEventMap ? WindowEventMap[Name] : Event) => unknown;

export function listen<Name extends string>(target: EventTarget, name: Name, listener: Listener<Name>): Stop {
  target.addEventListener(name, listener as EventListener);
  return () => target.removeEventListener(name, listener as EventListener);
}

export function stopAll(...stops: readonly (Stop | undefined)[]): Stop {
  return () => {
    for (const stop of stops) stop?.();
  };
}
