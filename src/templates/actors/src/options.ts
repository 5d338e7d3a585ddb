// How actors are started and supervised.

import type { MailboxOptions } from './mailbox.ts';

export interface ActorOptions {
  /** `worker`: in one of the system's worker threads, if it has any. Default: in the thread that starts the actor. */
  readonly on?: 'worker';
  /** Default: 1000 messages; if it is full, senders wait. */
  readonly mailbox?: MailboxOptions;
  /** Default: `transient` for `spawn`, `permanent` for `supervise`. */
  readonly restartType?: RestartType;
  /** How long the actor may take to start, and for each message. A longer time is a crash. Default: no limit. */
  readonly messageTimeoutMs?: number;
  /**
   * How long a stop waits for the actor to handle its current message, or its whole mailbox if the system stops. Then the actor is abandoned.
   * Default: 5000.
   */
  readonly stopTimeoutMs?: number;
}

/** Whether an actor that has ended is restarted: `permanent` always, `transient` only after a crash, `temporary` never. */
export type RestartType = 'permanent' | 'transient' | 'temporary';

/** If more restarts are necessary within the period, the supervisor gives up: it stops its children and ends. Default: 1 in 5000 ms. */
export interface RestartLimit {
  readonly times: number;
  readonly withinMs: number;
  /** Wait before the first restart of a child within the period. Doubles with each further one. Default: 0. */
  readonly backoffMs?: number;
}

export interface SpawnOptions extends ActorOptions {
  readonly name: string;
  readonly restart?: RestartLimit;
}
