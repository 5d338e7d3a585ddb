// Lists the endpoints of all threads, with the sends and receives of each.

import { sortIntoBuckets } from '../rows/sortRows.ts';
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

/** Bucket `2 * index` has the sends of an endpoint, the next one its receives. */
function sortByEndpoint({ operations, endpoints }: ThreadMessages): (bucket: number) => Uint32Array {
  return sortIntoBuckets(operations.length, endpoints.length * 2, (row) => {
    const kind = operations.kind[row];
    return (operations.endpoint[row] - 1) * 2 + (kind === operationCode.receive || kind === operationCode.read ? 1 : 0);
  });
}
