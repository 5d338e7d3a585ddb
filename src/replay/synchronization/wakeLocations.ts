// Groups the sleeps and notifies of all threads by the memory that they may use: same process, size of the buffer and offset.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import type { TypedArray } from '../rows/growableColumns.ts';
import type { BufferIdentities, SharingThread } from './identifyBuffers.ts';
import type { ThreadSharing } from './threadSharing.ts';
import type { WakeRows } from './wakeRows.ts';

/** The sleeps or the notifies of a location. */
export interface LocatedRows {
  readonly length: number;
  /** Fills `column` with their values. */
  copy<Column extends TypedArray>(column: Column, from: (sharing: ThreadSharing) => TypedArray): Column;
  eventAt(at: number): number;
  /** See {@link BufferIdentities}. */
  identityAt(at: number): number;
}

export interface WaitLocation {
  readonly process: number;
  readonly sleeps: LocatedRows;
  readonly notifies: LocatedRows;
}

/** In the order of their first use. O(sleeps + notifies). */
export function* waitLocations(threads: readonly SharingThread[], identities: BufferIdentities): Generator<WaitLocation, void> {
  const locations = new Locations();
  const [sleeps, notifies] = [new RowList(threads, identities, 'sleeps'), new RowList(threads, identities, 'notifies')];
  threads.forEach((of, thread) => {
    const { sleeps: own, notifies: sent } = of.sharing;
    for (let row = 0; row < own.length; row++) if (!own.isRemoved[row]) sleeps.add(thread, row, locations.indexOf(of, own, row));
    for (let row = 0; row < sent.length; row++) notifies.add(thread, row, locations.indexOf(of, sent, row));
  });
  const { processes } = locations;
  const [sleepsAt, notifiesAt] = [sleeps.byLocation(processes.length), notifies.byLocation(processes.length)];
  for (const [at, process] of processes.entries()) yield { process, sleeps: sleepsAt(at), notifies: notifiesAt(at) };
  sleeps.release();
  notifies.release();
}

class Locations {
  /** By location. */
  readonly processes: number[] = [];
  readonly #indexes = new Map<string, number>();

  indexOf({ process, sharing }: SharingThread, { buffer, offset }: WakeRows, row: number): number {
    const key = `${process} ${sharing.bufferBytes[buffer[row] - 1]} ${offset[row]}`;
    if (!this.#indexes.has(key)) this.#indexes.set(key, this.processes.push(process) - 1);
    return this.#indexes.get(key)!;
  }
}

/** Refers to rows of several threads. */
class RowList {
  readonly #threads: readonly SharingThread[];
  readonly #identities: BufferIdentities;
  readonly #table: 'sleeps' | 'notifies';
  readonly #thread = new IntegerColumn();
  readonly #row = new IntegerColumn();
  readonly #location = new IntegerColumn();

  constructor(threads: readonly SharingThread[], identities: BufferIdentities, table: 'sleeps' | 'notifies') {
    this.#threads = threads;
    this.#identities = identities;
    this.#table = table;
  }

  add(thread: number, row: number, location: number): void {
    this.#thread.push(thread);
    this.#row.push(row);
    this.#location.push(location);
  }

  byLocation(locations: number): (location: number) => LocatedRows {
    const itemsAt = sortIntoBuckets(this.#row.length, locations, (item) => this.#location.at(item));
    this.#location.clear();
    return (location) => this.#select(itemsAt(location));
  }

  release(): void {
    this.#thread.clear();
    this.#row.clear();
  }

  #select(items: Uint32Array): LocatedRows {
    const threadAt = (at: number): number => this.#thread.at(items[at]);
    const rowAt = (at: number): number => this.#row.at(items[at]);
    const sharingAt = (at: number): ThreadSharing => this.#threads[threadAt(at)].sharing;
    return {
      length: items.length,
      copy(column, from) {
        for (let at = 0; at < items.length; at++) column[at] = from(sharingAt(at))[rowAt(at)];
        return column;
      },
      eventAt: (at) => sharingAt(at)[this.#table].event[rowAt(at)],
      identityAt: (at) => this.#identities[threadAt(at)][sharingAt(at)[this.#table].buffer[rowAt(at)] - 1] ?? 0,
    };
  }
}
