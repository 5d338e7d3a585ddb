// What an observer sees of a server: enough to check the safety properties of Raft while it runs, and afterwards on a trace.

import type { ServerId } from './core/messages.ts';

export type Observation =
  | { readonly kind: 'leader'; readonly term: number }
  /** Reported when a server starts, and for each new term in which it follows. */
  | { readonly kind: 'follower'; readonly term: number }
  /** The log contains this entry now, and nothing after it. */
  | { readonly kind: 'appended'; readonly index: number; readonly term: number; readonly checksum: string }
  /** The state machine has processed this entry. */
  | { readonly kind: 'applied'; readonly index: number; readonly term: number; readonly checksum: string }
  /** A snapshot replaces the log up to this entry, and everything after it. */
  | { readonly kind: 'restored'; readonly index: number; readonly term: number };

export type Observe = (server: ServerId, observation: Observation) => void;
