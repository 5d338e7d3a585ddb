// Lists the endpoints of all threads, with the sends and receives of each.

import { empty } from '../rows/growableColumns.ts';
import { operationCode, type ThreadMessages } from './messageOperations.ts';

export interface ThreadEndpoint {
  /** Index of the thread; `of` contains its messages. */
  readonly thread: number;
  readonly of: ThreadMessages;
  /** Index in `of.endpoints`. */
  readonly index: number;
  /** Rows of the endpoint's sends and writes in `of.operations`, in order. */
  readonly out: Uint32Array;
  /** Rows of its receives and reads. */
  readonly in: Uint32Array;
}

/** O(operations + endpoints). */
export function listThreadEndpoints(threads: readonly ThreadMessages[]): readonly ThreadEndpoint[] {
  return threads.flatMap((of, thread) => {
    const rows = sortByEndpoint(of);
    return of.endpoints.map((_, index) => ({ thread, of, index, out: rows(index * 2), in: rows(index * 2 + 1) }));
  });
}

/**
 * Counting sort of a thread's rows by endpoint and direction. Bucket `2 * index` has the sends of an endpoint, the next one its receives.
 */
function sortByEndpoint({ operations, endpoints }: ThreadMessages): (bucket: number) => Uint32Array {
  const starts = new Uint32Array(endpoints.length * 2 + 1);
  const bucketOf = (row: number): number => {
    const kind = operations.kind[row];
    return (operations.endpoint[row] - 1) * 2 + (kind === operationCode.receive || kind === operationCode.read ? 1 : 0);
  };
  for (let row = 0; row < operations.length; row++) starts[bucketOf(row) + 1]++;
  for (let bucket = 1; bucket < starts.length; bucket++) starts[bucket] += starts[bucket - 1];
  const next = starts.slice();
  const rows = new Uint32Array(operations.length);
  for (let row = 0; row < operations.length; row++) rows[next[bucketOf(row)]++] = row;
  return (bucket) => (starts[bucket] === starts[bucket + 1] ? empty.uint32 : rows.subarray(starts[bucket], starts[bucket + 1]));
}
