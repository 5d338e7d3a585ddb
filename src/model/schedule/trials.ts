// The contract of `explore --duplicate` between the launcher, the scheduler and the tracer.
//
// A trial is what happens to one request that may write. The server gets three copies in its place: `first` and `second` at once, and
// the `repetition` when both have ended. The scheduler publishes each step of a trial, and the tracer records it.

import type { OutsideEffect } from './outsideEffects.ts';

/** The position is the code in files, so only append. The same holds for the steps. */
export const copyNames = ['first', 'second', 'repetition'] as const;
export type CopyName = (typeof copyNames)[number];

/**
 * - `relayed`: the client's own request, which the server never sees.
 * - `copy`: a copy has arrived.
 * - `nested`: a request has arrived that a copy has sent.
 * - `called`: a copy has sent a request that may write.
 * - `waited`: while a write was held, the other copy has not gone on.
 * - `completed`: all copies are answered.
 * - `query`: its body asks only for queries of GraphQL, so it was sent once.
 * - `socket`, `file`, `program`: a copy has an effect of that kind.
 * - The others say why a request was not copied, or why its trial was given up.
 */
export const trialSteps = [
  'relayed',
  'copy',
  'nested',
  'called',
  'waited',
  'completed',
  'tls',
  'http2',
  'upload',
  'busy',
  'stream',
  'unanswered',
  'crashed',
  'aborted',
  'query',
  'socket',
  'file',
  'program',
] as const;
export type TrialStep = (typeof trialSteps)[number];

/** One of these is the last step of a trial, unless its process is killed. */
export const trialEndings: readonly TrialStep[] = ['completed', 'upload', 'stream', 'unanswered', 'crashed', 'aborted', 'query'];

/** The name of the diagnostics channel for a {@link TrialMessage}. */
export const trialChannel = 'trace-concurrency:trial';

export interface TrialMessage {
  readonly step: TrialStep;
  /** Unique within the run; empty if the request has no trial. */
  readonly trial: string;
  readonly copy?: CopyName;
  /** The `ServerResponse` of a request that has just arrived. */
  readonly response?: object;
  /** Of a request with HTTP/2, which has no activity in the trace. */
  readonly target?: { readonly method: string; readonly url: string };
  readonly effect?: OutsideEffect;
}

/** RFC 9110, section 9.2.1, and the registry of methods. */
export const safeMethods: readonly string[] = ['GET', 'HEAD', 'OPTIONS', 'TRACE', 'PROPFIND', 'QUERY', 'REPORT', 'SEARCH'];
