// Lists the endpoints of all threads, with the sends and receives of each.

import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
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

/** A view needs as much memory as this many rows, so shorter ones are not kept. */
const minKeptRows = 24;

class ListedEndpoint implements ThreadEndpoint {
  readonly thread: number;
  readonly of: ThreadMessages;
  readonly index: number;
  readonly #rowsOf: (bucket: number) => Uint32Array;
  readonly #out: Uint32Array | undefined;
  readonly #in: Uint32Array | undefined;

  constructor(thread: number, of: ThreadMessages, index: number, rowsOf: (bucket: number) => Uint32Array) {
    this.thread = thread;
    this.of = of;
    this.index = index;
    this.#rowsOf = rowsOf;
    this.#out = ifLong(rowsOf(index * 2));
    this.#in = ifLong(rowsOf(index * 2 + 1));
  }

  get out(): Uint32Array {
    return this.#out ?? this.#rowsOf(this.index * 2);
  }

  get in(): Uint32Array {
    return this.#in ?? this.#rowsOf(this.index * 2 + 1);
  }
}

function ifLong(rows: Uint32Array): Uint32Array | undefined {
  return rows.length >= minKeptRows ? rows : undefined;
}

/** O(operations + endpoints). */
export function listThreadEndpoints(threads: readonly ThreadMessages[]): readonly ThreadEndpoint[] {
  return threads.flatMap((of, thread) => {
    const rows = sortByEndpoint(of);
    return of.endpoints.map((_, index) => new ListedEndpoint(thread, of, index, rows));
  });
}

/** Bucket `2 * index` has the sends of an endpoint, the next one its receives. */
function sortByEndpoint({ operations, endpoints }: ThreadMessages): (bucket: number) => Uint32Array {
  return sortIntoBuckets(operations.length, endpoints.length * 2, (row) => {
    const kind = operations.kind[row];
    return (operations.endpoint[row] - 1) * 2 + (kind === operationCode.receive || kind === operationCode.read ? 1 : 0);
  });
}
