// The promises of one thread that combine others, such as those from `Promise.all`, and the waits for them.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { TraceFormatError } from '../../model/errors.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { ofAggregate, type PromiseRows } from '../rows/promiseRows.ts';

/**
 * Each wait for an aggregate has all of its members. These limits keep a small trace from filling the memory. A program exceeds them only if
 * many tasks await the same large aggregate.
 */
const minAwaitedMembers = 1_000_000;
const maxAwaitedPerPromise = 8;

export interface Aggregate {
  /** Code in aggregateModes. */
  readonly mode: number;
  /** Rows of the member promises, in order. */
  readonly members: readonly number[];
}

export class Aggregates {
  readonly #promises: PromiseRows;
  /** Promises before this row belong to earlier aggregates. */
  #seen = 1;
  /** Between earlier rows, some may have been removed. */
  #firstCertain = 0;
  /** By promise: its aggregate, as an offset in {@link #values}. */
  readonly #byPromise = new Map<number, number>();
  /** For each aggregate its mode, the number of its members, and their rows. Objects would need ten times the memory. */
  readonly #values = new IntegerColumn();
  /** By row of the thread's waits. */
  readonly waits: Map<number, Aggregate> = new Map();
  /** Total number of members in {@link waits}. */
  #awaitedMembers = 0;
  /** Including those that were forgotten. */
  addedCount = 0;

  constructor(promises: PromiseRows) {
    this.#promises = promises;
  }

  /**
   * Adds an aggregate. Its members are the parents of those among the last `made` promises that are derived and were not created by user
   * code.
   */
  add(mode: number, promise: number, made: number): void {
    const { length, parent, site, enabledBy } = this.#promises;
    if (aggregateModes[mode] === undefined || !this.#promises.has(promise)) return;
    const values = this.#values;
    const offset = values.length;
    values.push(mode);
    values.push(0);
    if (length - made < this.#firstCertain) this.#promises.needsRemoved = true;
    for (let derived = Math.max(this.#seen, length - made); derived < length; derived++) {
      if (parent[derived] <= 0 || site[derived] !== 0) continue;
      values.push(parent[derived]);
      enabledBy[derived] = ofAggregate;
      if (aggregateModes[mode] === 'race') this.#promises.isOptional[parent[derived]] = 1;
    }
    this.#seen = length;
    this.addedCount++;
    values.set(offset + 1, values.length - offset - 2);
    this.#byPromise.set(promise, offset);
  }

  /** Forgets all aggregates, after only `rows` of the promises were kept. */
  keepRows(rows: Uint32Array): void {
    const next = rows.findIndex((row) => row >= this.#seen);
    this.#seen = next < 0 ? rows.length : next;
    this.#firstCertain = rows.length;
    this.#byPromise.clear();
    this.#values.clear();
    this.waits.clear();
  }

  /** O(members). */
  get(promise: number): Aggregate | undefined {
    const offset = this.#byPromise.size === 0 ? undefined : this.#byPromise.get(promise);
    if (offset === undefined) return undefined;
    const members = new Array<number>(this.#values.at(offset + 1));
    for (let at = 0; at < members.length; at++) members[at] = this.#values.at(offset + 2 + at);
    return { mode: this.#values.at(offset), members };
  }

  /** The pending members of those that have settled. O(members). */
  losers(isPending: (promise: number) => boolean): readonly number[] {
    return Array.from(this.#byPromise.keys()).flatMap((promise) =>
      isPending(promise) ? [] : this.get(promise)!.members.filter(isPending),
    );
  }

  has(promise: number): boolean {
    return this.#byPromise.size > 0 && this.#byPromise.has(promise);
  }

  /**
   * Records that a wait is for `promise`, if that is an aggregate.
   * @throws TraceFormatError if the waits so far have implausibly many members
   */
  waitFor(wait: number, promise: number): void {
    const aggregate = this.get(promise);
    if (aggregate === undefined) return;
    this.waits.set(wait, aggregate);
    this.#awaitedMembers += aggregate.members.length;
    const maxMembers = minAwaitedMembers + maxAwaitedPerPromise * this.#promises.length;
    if (this.#awaitedMembers > maxMembers) {
      const found = `found ${this.#awaitedMembers}`;
      throw new TraceFormatError('TRACE_DAMAGED', `expected at most ${maxMembers} members of awaited promises so far, ${found}`);
    }
  }
}
