// What the event loop does next.

export type Decision =
  /** Runs code of the program. */
  | { readonly kind: 'run'; readonly run: () => void }
  /** Waits in real time, or until something arrives. If it doesn't keep the thread running, the thread may end instead. */
  | { readonly kind: 'wait'; readonly ms: number; readonly keepsRunning: boolean };

/** Waits for a connection, another process or a signal. The thread ends if nothing is open. */
export const idle: Decision = { kind: 'wait', ms: 2 ** 31 - 1, keepsRunning: false };

export interface Order {
  /** @param hasWaited - whether the last decision was to wait, and nothing has arrived since */
  decide(hasWaited: boolean): Decision;
}
