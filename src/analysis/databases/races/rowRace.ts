// The kinds of races in a database.

import type { CalledAccess } from './callers.ts';
import type { Reliance } from './reliances.ts';

/**
 * - `lostUpdate`: the write is computed from a value that `other` has changed, or puts that value back.
 * - `staleCheck`: a condition on a value has let the call write, and `other` has changed that value.
 * - `filledTwice`: the same for a missing key of Redis, as in a cache stampede.
 * - `insertedTwice`: the call has checked which rows exist, and has inserted one, as `other` has.
 * - `nextNumber`: the same, where the new row is computed from those rows.
 * - `refusedInsert`: the same check, where a unique index has refused the insert and the request has failed.
 * - `writeSkew`: both have checked the same rows, and each has changed another one of them.
 * - `usedTwice`: both have acted on the same result, although only `other` could delete its row, or insert the missing one.
 * - `takenTwice`: both have returned or accepted a row that only `other` has deleted. What they did with it is unknown.
 * - `staleCache`: the write stores elsewhere what `other` has changed, after that call has cleared or renewed it there.
 */
export type RowRaceKind =
  | 'lostUpdate'
  | 'staleCheck'
  | 'filledTwice'
  | 'insertedTwice'
  | 'nextNumber'
  | 'refusedInsert'
  | 'writeSkew'
  | 'usedTwice'
  | 'takenTwice'
  | 'staleCache';

export interface RowRace extends Reliance {
  readonly kind: RowRaceKind;
  readonly other: CalledAccess;
  /** Empty if the race is about whole rows. */
  readonly column: string;
  /** False if the read was stale, but nothing shows that this has done harm. */
  readonly isProven: boolean;
}
