// Anomalies: the orders in which two calls have used the same state, and that can have changed a value.

import type { ValueIndex } from '../../../model/trace/values.ts';
import type { Change } from '../../values/places.ts';
import type { Read, SliceNode } from '../slice/slicer.ts';

/**
 * One call has read, and another one has written.
 * - `lostUpdate`: the write `own` derives from the read, although `other` came in between.
 * - `staleCheck`: the same, where the read has only decided that `own` happens.
 * - `overwritten`: `other` has replaced the write `own` before the read.
 * - `foreign`: the call has got the object, value or closure from `other` in place of its `own`, through code without records.
 * - `interleaved`: the read has got what `other` has written while this call waited.
 * - `overtaken`: this call had started first, but its write `own` came after `other`.
 * - `early`: `other` came only after the read, although its call was in progress.
 * - `stale`: `other` came after the read, and before this call had ended.
 * - `shared`: the read has got what an earlier call has left.
 */
export type AnomalyType =
  'lostUpdate' | 'staleCheck' | 'overwritten' | 'foreign' | 'interleaved' | 'overtaken' | 'early' | 'stale' | 'shared';

export interface Anomaly {
  readonly type: AnomalyType;
  /** How much the trace proves. 0: a write or a value was lost. 1: the order has changed a value. 2: the order can be intended. */
  readonly rank: 0 | 1 | 2;
  /** Whether no call can have meant this order. That holds only for a lost update, and not for one that restores a saved value. */
  readonly isCertain?: boolean;
  /** False if a package or a service has the state, so that a call is only presumed to have changed it. */
  readonly isRecorded: boolean;
  readonly node: SliceNode;
  readonly read: Pick<Read, 'row' | 'of'>;
  readonly other: Change;
  readonly own?: Change | undefined;
  /** Where the call that came second stood meanwhile; −1 if that is unknown. */
  readonly waiting: ValueIndex;
}
