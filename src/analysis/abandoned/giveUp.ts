// The moment at which a caller gives up, with the work that it had started.

import type { SliceIndex, SourceIndex, SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';

export type GiveUpKind = 'timeout' | 'abort' | 'disconnect' | 'close' | 'expiry' | 'cancel';

export interface GiveUp {
  /** `close`: the server has closed the connection of a request. `expiry`: of a job or message. `cancel`: of a remote call. */
  readonly kind: GiveUpKind;
  readonly thread: ThreadIndex;
  readonly atNs: Nanoseconds;
  /** The timer or the call of `abort`; 0 if unknown. */
  readonly source: SourceIndex;
  /** The callback in which it happened; −1 for a request. */
  readonly block: SliceIndex;
  /** The request, job or handler that was given up; otherwise −1. */
  readonly request: SpanIndex;
  /** The calls, reactions and timers that the caller had started for its result. */
  readonly tasks: readonly TaskIndex[];
  /** The commands and outgoing calls that it had started itself. */
  readonly spans: readonly SpanIndex[];
  /** The call that has started them; −1 for a request. */
  readonly caller: TaskIndex;
  /** Set for the timeout of an `AbortSignal.timeout`. */
  readonly isOfSignal?: true;
  /** Set if only the order of their starts connects the tasks with the moment. */
  readonly isPresumed?: true;
}
