// What the stub for a client's package gets, and what it gives.
import type { Host } from '../host.ts';
import type { ClientConventions } from './conventions.ts';
import type { SandboxVersion } from './versions.ts';
import type { ClientWire } from './wire.ts';

export type ClientParts = {
  readonly host: Host;
  readonly wire: ClientWire;
  readonly conventions: ClientConventions;
  readonly version: SandboxVersion;
};

export type ClientPackage = {
  /** What a process gets when it imports the package. */
  exports(): object;
  /** A client that the application has made and connected elsewhere. */
  connected(): unknown;
};
