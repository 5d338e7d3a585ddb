// Pairs each write with the earlier reads of its call, and finds the writes of other calls next to it.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { endedAt, hasFailed, sentAt } from '../../attribution/commandFacts.ts';
import { hasChanged, type Row, type RowAccess, rowAccessesOf } from '../rowAccesses.ts';
import { type CalledAccess, reaches, type Use, usesOf, withCallers } from './callers.ts';

/** A write that may have relied on a read. */
export interface Reliance {
  readonly read: CalledAccess;
  readonly write: CalledAccess;
  /** The innermost call that has made both. */
  readonly call: TaskIndex;
}

/** Only so many neighbors are compared with an access, which keeps the search linear also on one hot row. */
const maxOwnAccesses = 32;
const maxRivals = 6;

export class History {
  readonly trace: Trace;
  /** Also those that have failed or found no row. All lists are in the order of sending. */
  readonly writes: CalledAccess[] = [];
  /** Of the writes that have failed. A constraint of the server can be the real check. */
  readonly refusedShapes: Set<string> = new Set();
  readonly #byCall = new Map<TaskIndex, CalledAccess[]>();
  readonly #byValue = new Map<string, CalledAccess[]>();
  readonly #reliances = new Map<CalledAccess, readonly Reliance[]>();
  readonly #uses = new Map<CalledAccess, readonly Use[]>();

  constructor(trace: Trace) {
    this.trace = trace;
    for (const access of rowAccessesOf(trace).flatMap((each) => withCallers(trace, each))) {
      for (const { task } of access.callers) entryOf(this.#byCall, task, () => []).push(access);
      if (access.statement.verb === 'read' || access.callers.length === 0) continue;
      this.writes.push(access);
      if (hasFailed(trace, access.command)) this.refusedShapes.add(access.content.shape);
      const row = access.statement.verb === 'insert' ? access.assigned : access.keys;
      if (access.commit !== null) for (const key of keysOf(access.table, row)) entryOf(this.#byValue, key, () => []).push(access);
    }
  }

  /** The latest read first, and only the last one of each statement. */
  reliancesOf(write: CalledAccess): readonly Reliance[] {
    return entryOf(this.#reliances, write, () => {
      const byStatement = new Map<string, Reliance>();
      for (const { task, wait } of write.callers)
        for (const read of before(this.#byCall.get(task)!, write.sentNs, maxOwnAccesses)) {
          if (read.statement.verb !== 'read' || read.endedNs > write.sentNs) continue;
          const isBeside = read.callers.some((each, depth) => depth > 0 && each.wait === wait && each.task === task);
          const key = `${read.table} ${read.content.shape} ${read.content.inputs}`;
          if (!isBeside && !byStatement.has(key)) byStatement.set(key, { read, write, call: task });
        }
      return [...byStatement.values()].sort((a, b) => b.read.sentNs - a.read.sentNs);
    });
  }

  usesOf(read: CalledAccess): readonly Use[] {
    return entryOf(this.#uses, read, () => usesOf(this.trace, read));
  }

  /** The uses of the read's result that lead to the write. */
  usesFor({ read, write }: Reliance): readonly Use[] {
    return this.usesOf(read).filter((use) => reaches(this.trace, use, write));
  }

  /** The writes of other calls to a table that were sent before this write, and were not committed before its read. The latest first. */
  rivalsOf({ read, write, call }: Reliance, table: string, row: Row): readonly CalledAccess[] {
    // A write without an effect can have lost against one that was sent after it.
    const untilNs = hasChanged(write) ? write.sentNs : write.endedNs;
    const nearby = keysOf(table, row).flatMap((key) => before(this.#byValue.get(key) ?? [], untilNs, maxRivals));
    const isRival = (other: CalledAccess): boolean =>
      endedAt(this.trace, other.commit!) > read.sentNs && !other.callers.some(({ task }) => task === call);
    return [...new Set(nearby)].filter(isRival).sort((a, b) => b.sentNs - a.sentNs);
  }

  /** The same read with the same result, by the call of another write. */
  twinOf(read: CalledAccess, other: CalledAccess): Reliance | undefined {
    const digestOf = ({ content }: RowAccess): string => `${content.inputs} ${content.count} ${content.cells}`;
    return this.reliancesOf(other).find((each) => each.read.content.shape === read.content.shape && digestOf(each.read) === digestOf(read));
  }

  /** Whether the server has certainly run the read before it committed the write. */
  precedes(read: RowAccess, write: RowAccess): boolean {
    return read.endedNs < sentAt(this.trace, write.commit!);
  }

  /** What a call has changed after one of its accesses. */
  changesAfter(call: TaskIndex, access: RowAccess): readonly CalledAccess[] {
    return this.accessesAround(call, access).filter((each) => each.sentNs > access.sentNs && hasChanged(each));
  }

  accessesAround(call: TaskIndex, { sentNs }: RowAccess): readonly CalledAccess[] {
    const own = this.#byCall.get(call)!;
    const start = countBefore(own.length, (at) => own[at].sentNs <= sentNs);
    return own.slice(Math.max(0, start - maxOwnAccesses), start + maxOwnAccesses);
  }
}

function keysOf(table: string, row: Row): readonly string[] {
  return [table, ...Array.from(row, ([column, hash]) => `${table} ${column} ${hash}`)];
}

/** The latest first. */
function before(accesses: readonly CalledAccess[], atNs: number, count: number): readonly CalledAccess[] {
  const end = countBefore(accesses.length, (at) => accesses[at].sentNs <= atNs);
  return accesses.slice(Math.max(0, end - count), end).reverse();
}
