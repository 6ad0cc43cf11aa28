// A lock of a real service, used from one connection. Each service has a recipe in its own file, written from the
// documentation of the service. It shares no code with the simulated one.

export type Lock = {
  /** Waits until the client has the lock, and returns the fencing token of this grant. */
  acquire(): Promise<number>;
  /** What the service answers at this moment. The answer may be outdated when it arrives. */
  stillMine(): Promise<boolean>;
  release(): Promise<void>;
  /** Ends the heartbeat and the connection, and with them everything that the service keeps for this client. */
  close(): Promise<void>;
};

export type LockOptions = {
  readonly port: number;
  readonly name: string;
  /** The lease or session timeout, renewed at a third of it until the lock is closed. Advisory locks have none. */
  readonly ttlMs: number;
};
