// Tells a guard outside the sandbox that the code has got to a new turn, and so is not stuck in built-in functions.

let listener: (() => void) | undefined;

export function onSandboxProgress(callback: () => void): void {
  listener = callback;
}

export const reportProgress = (): void => listener?.();
