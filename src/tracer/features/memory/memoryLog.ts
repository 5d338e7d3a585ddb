// Writes the steps of one thread on shared memory. See "Data races" in src/analysis/README.md.
//
// Each step takes a ticket from a counter that the threads of the process share. No thread ever waits for another one. If a worker is
// terminated between a ticket and its record, a reader sees that the number is missing.

import { type MemoryDoubt, type MemoryStep, maxMemorySteps } from '../../../model/kinds/memorySteps.ts';
import { apply, createObject, getPrototypeOf, SafeWeakMap } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { getterOf } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { maxByteLength, processCells } from '../../sources/sharedBuffers.ts';

/** A view of shared memory. `offset` and `width` are in bytes. */
export interface SharedView {
  readonly buffer: number;
  readonly offset: number;
  readonly width: number;
  readonly isDataView: boolean;
  /** Whether it has its step `view`. */
  isNamed: boolean;
}

export const noSite = 0;
const noBuffer = 0;

// Captured at startup, because they are patched, and the program may replace them.
const { add, load } = Atomics;
const { isView } = ArrayBuffer;
const { isPrototypeOf: isAncestor } = Object.prototype;
const [objects, arrays, dataViews] = [Object.prototype, getPrototypeOf(Int8Array.prototype), DataView.prototype];
const gettersOf = (prototype: object, length: string) => ({
  buffer: getterOf<object>(prototype, 'buffer'),
  offset: getterOf<number>(prototype, 'byteOffset'),
  bytes: getterOf<number>(prototype, 'byteLength'),
  length: getterOf<number>(prototype, length),
});
const [ofArrays, ofDataViews] = [gettersOf(arrays, 'length'), gettersOf(dataViews, 'byteLength')];

/** In elements, which are bytes for a `DataView`. It can grow with the buffer. */
export function lengthOf(view: unknown, isDataView: boolean): number {
  return apply((isDataView ? ofDataViews : ofArrays).length, view, []);
}

export class MemoryLog {
  /** False once the budget is used up. */
  hasBudget = true;
  /** The number of its records. */
  records = 0;
  onFirstBuffer: () => void = () => {};
  readonly recorder: Recorder;
  /** See `processCells`. */
  readonly cells: Int32Array;
  /** The maximum size of each buffer, whose id is one more than its position. */
  readonly sizes: number[] = [];
  readonly #buffers = new SafeWeakMap<object, number>();
  readonly #views = new SafeWeakMap<object, SharedView | null>();
  readonly #doubts: Partial<Record<MemoryDoubt, true>> = createObject(null);

  constructor(recorder: Recorder, cells: Int32Array) {
    this.recorder = recorder;
    this.cells = cells;
  }

  get isOn(): boolean {
    return this.cells[processCells.hasMemory] !== 0 && this.hasBudget;
  }

  /** 0 beyond the budget. */
  takeTicket(): number {
    const ticket = this.hasBudget ? add(this.cells, processCells.tickets, 1) + 1 : 0;
    if (ticket <= maxMemorySteps) return ticket;
    this.hasBudget = false;
    this.doubt('budget');
    return 0;
  }

  /** The number of tickets that were taken after this one. */
  ticketsAfter(ticket: number): number {
    return load(this.cells, processCells.tickets) - ticket;
  }

  /** @returns its ticket */
  step(step: MemoryStep, site: number, buffer: number, offset: number, bytes: number, more?: StepDetails): number {
    const ticket = more?.ticket ?? this.takeTicket();
    if (ticket === 0) return 0;
    const { overlap = 0, hasRanges = false, subject = 0 } = more ?? {};
    this.recorder.observe('memoryStep', site, { step, ticket, buffer, offset, bytes, overlap, hasRanges, subject, event: 0 });
    this.records++;
    return ticket;
  }

  /** Another thread has caused what runs now, by a way that has no records. */
  noteUnknownOrder(): void {
    if (this.isOn) this.step('unknown order', noSite, noBuffer, 0, 0);
  }

  doubt(reason: MemoryDoubt): void {
    if (!this.#doubts[reason]) this.recorder.observe('memoryDoubt', 0, { reason });
    this.#doubts[reason] = true;
  }

  idOf(buffer: object, origin: 'created' | 'found' = 'found'): number {
    const known = this.#buffers.get(buffer);
    if (known !== undefined) return known;
    const size = apply(maxByteLength, buffer, []);
    const id = this.sizes.push(size);
    this.#buffers.set(buffer, id);
    this.cells[processCells.hasMemory] = 1;
    this.step(origin, noSite, id, 0, size);
    if (id === 1) this.onFirstBuffer();
    return id;
  }

  /** Lets a reader find the bytes of the object that has this id in the values. */
  nameView(object: object, id: number): void {
    const view = this.viewOf(object);
    if (view === null || view.isNamed) return;
    view.isNamed = true;
    this.step('view', noSite, view.buffer, view.offset, view.width, { subject: id });
  }

  /** Null for anything else. `mayBeOwn`: the caller may be the tracer, which has shared memory of its own. */
  viewOf(view: unknown, mayBeOwn = false): SharedView | null {
    if (!isView(view)) return null;
    const known = this.#views.get(view);
    if (known !== undefined) return known;
    const isDataView = util.types.isDataView(view);
    const getters = isDataView ? ofDataViews : ofArrays;
    const memory: object = apply(getters.buffer, view, []);
    if (!util.types.isSharedArrayBuffer(memory)) {
      this.#views.set(view, null);
      return null;
    }
    const length = lengthOf(view, isDataView);
    if (length === 0 || (mayBeOwn && !this.#buffers.has(memory))) return null;
    // Another context has its own `Atomics`.
    if (!apply(isAncestor, objects, [view])) this.doubt('context');
    const width = apply(getters.bytes, view, []) / length;
    const shared = { buffer: this.idOf(memory), offset: apply(getters.offset, view, []), width, isDataView, isNamed: false };
    this.#views.set(view, shared);
    return shared;
  }
}

interface StepDetails {
  /** If it was taken before. */
  readonly ticket?: number;
  readonly overlap?: number;
  readonly hasRanges?: boolean;
  readonly subject?: number;
}
