// Node's `EventEmitter`, from the package `events`.
import type { SandboxEmitterClass } from '../host.ts';

/** The package's own constructor stays out of reach, since all runs would share its `defaultMaxListeners`. */
export function sandboxEvents(packaged: SandboxEmitterClass): SandboxEmitterClass {
  // Not a class, since older code calls it: `EventEmitter.call(this)`.
  function emitterClass(this: object): void {
    Reflect.apply(packaged, this, []);
  }
  emitterClass.prototype = Object.assign(packaged.prototype, { constructor: emitterClass });
  return emitterClass as unknown as SandboxEmitterClass;
}
