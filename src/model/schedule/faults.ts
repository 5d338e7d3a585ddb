// The plan of a simulated run, and the rules by which it fails.

import type { FailureKind, FaultKind } from '../kinds/faultKinds.ts';

/**
 * The `nth` event of its kind in a run, or a time. The events are `send NAME` and `receive NAME` for a message, `unsynced NAME` for the
 * receipt of one whose sender has data that a power cut would lose, `state FIELD=VALUE`, `from NODE` for any message of a node, and
 * {@link truncateEvent}.
 */
export type Anchor = { readonly event: string; readonly nth: number } | { readonly atMs: number };

/** A node truncates synced data. With a power cut at this event, truncations have reached the disk, but the writes after them have not. */
export const truncateEvent = 'truncate';

/** Nodes by their part in the event of the anchor. For a change of state, the node is both the sender and the receiver. */
export const roles = ['sender', 'receiver', 'notSender', 'notReceiver', 'all'] as const;
export type Role = (typeof roles)[number];

/** The duration of a fault that does not end. */
export const foreverMs = 1e9;

export interface Fault {
  readonly kind: FaultKind;
  readonly when: Anchor;
  /** How long it lasts, or how late its message is. */
  readonly ms: number;
  /** The ids of the nodes that it hits. A fault of a message has none, or else hits only the copy of a broadcast for that node. */
  readonly who?: Role | readonly string[];
  /** Of a partition: the other side. Default: all other servers. */
  readonly peers?: Role | readonly string[];
  /** Of a partition: whether the other side can still send. */
  readonly isOneWay?: boolean;
}

export interface FaultPlan {
  /** Decides `Math.random`, random bytes and the latencies. */
  readonly seed: number;
  readonly faults: readonly Fault[];
}

export interface RunRules {
  /** A program that has not ended by then without faults is one that never ends. */
  readonly durationMs: number;
  /** Whether the program ends by itself. False until a run without faults has shown that. */
  readonly isEnding: boolean;
  readonly failOn: readonly FailureKind[];
  /** Set if the run is stopped at this time, whatever it is doing. */
  readonly untilMs?: number;
  /** Set for schedules before version 4, whose events lack the messages of instances in queues, promises and `try`. */
  readonly holdsPlainCallsOnly?: boolean;
  /** Set for schedules before version 6, whose events lack the calls from a node's own timer or promise, and those of actors. */
  readonly holdsNoCallsOfNodes?: boolean;
  /** Set for schedules before version 7, whose events include the calls of helpers and hooks that pass on nothing of their node. */
  readonly presumesSenders?: boolean;
  /** Set for schedules of release 7, in whose events any text with the shape of a word is a name. */
  readonly namesByShape?: boolean;
}

export const defaultDurationMs = 30_000;
