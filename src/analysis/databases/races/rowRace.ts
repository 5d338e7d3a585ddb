// A race in a database, and the names of its kinds. They only choose the wording and the advice.

import type { TaskIndex } from '../../../model/trace/indexes.ts';
import type { IsolationLevel } from '../sessions/settings.ts';
import type { CalledAccess } from './callers.ts';

/**
 * - `lostUpdate`: the write is computed from a value that `other` has changed, or puts that value back.
 * - `staleCheck`: a condition on a value has let the call write, and `other` has changed that value.
 * - `filledTwice`: the same for a missing key of Redis, as in a cache stampede.
 * - `insertedTwice`: the call has checked which rows exist, and has inserted one, as `other` has.
 * - `nextNumber`: the same, where the new row is computed from those rows.
 * - `refusedInsert`: the same check, where a constraint has refused the write and the request has failed.
 * - `writeSkew`: each call has relied on rows that the other one has changed, and they have written different rows.
 * - `readSkew`: the write is computed from one read before the changes of another call, and from one after them.
 * - `usedTwice`: both have acted on the same result, although only `other` could delete its row, or insert the missing one.
 * - `staleCache`: the write stores elsewhere what `other` has changed, after that call has cleared or renewed it there.
 * - `overlap`: any other cycle. `read` and `write` are then its first and its last access, whatever they do.
 */
export type RowRaceKind =
  | 'lostUpdate'
  | 'staleCheck'
  | 'filledTwice'
  | 'insertedTwice'
  | 'nextNumber'
  | 'refusedInsert'
  | 'writeSkew'
  | 'readSkew'
  | 'usedTwice'
  | 'staleCache'
  | 'overlap';

export interface RowRace {
  readonly kind: RowRaceKind;
  readonly read: CalledAccess;
  readonly write: CalledAccess;
  /** The innermost call that has made both; −1 if they share only their request. */
  readonly call: TaskIndex;
  /** The access of the other unit that must come after `read`. */
  readonly other: CalledAccess;
  /** Those that must come before `write`. `other` can be one of them. */
  readonly before: readonly CalledAccess[];
  /** The read of the same table that the other unit has made before `other`, for the picture. */
  readonly otherRead: CalledAccess | undefined;
  /** Further accesses of the own unit that the picture needs. */
  readonly context: readonly CalledAccess[];
  /** Empty if the race is about whole rows. */
  readonly column: string;
  /** Whether there is evidence of harm. */
  readonly isHarmful: boolean;
  /** Set if a constraint would prevent that harm. The finding says so, because the constraints of a table are unknown. */
  readonly mayBeConstrained?: boolean;
  /** Whether the accesses are about the same rows. `presumed`: see `presumedRows.ts`. */
  readonly rows: 'same' | 'presumed' | 'perhaps';
  readonly presumedLevel: IsolationLevel | undefined;
  /** Set if no cycle has shown its harm, but the outcomes of `explore --duplicate` have. */
  readonly isFromTrial?: true;
}
