// Records the accesses of shared memory that are not atomic, with few records for a loop.
//
// An epoch is a time in which a thread has done nothing that can order it with another one. All its accesses have the same clock, so only
// their bytes matter. In `for (let i = 0; i < 1000; i++) a[i] = 0`, the writes of a[0] and a[1] are steps. The others are collected, and
// follow as one range of the second step when the epoch ends.

import { type MemoryStep, maxMemorySteps } from '../../../model/kinds/memorySteps.ts';
import { guarded } from '../../base/guard.ts';
import { ByteSet } from './byteSet.ts';
import { lengthOf, type MemoryLog } from './memoryLog.ts';

/** What one site has done to one buffer in this epoch. */
interface Touched {
  readonly step: MemoryStep;
  /** Those of its last step. */
  offset: number;
  bytes: number;
  /** The step that gets the ranges of `further`. */
  ticket: number;
  further: ByteSet | undefined;
}

/** The last access of a site, from which the next one of the same view needs no lookup. */
class Recent {
  view: unknown;
  /** `Recorder.records` at that time. Any record may have ended the epoch. */
  records = -1;
  isShared = false;
  index = -1;
  offset = 0;
  width = 0;
  length = 0;
  further: ByteSet | undefined;
  /** By buffer. */
  readonly touched: Touched[][] = [];
}

/** With their objects, they take about 12 MB. */
const maxPages = 16_384;
/** A longer access is a step of its own, which is cheaper than setting its bits. */
const maxCollectedBytes = 1024;

export class PlainAccesses {
  readonly #log: MemoryLog;
  readonly #otherRecords: () => number;
  /** By site. */
  readonly recent: (Recent | undefined)[] = [];
  readonly #usage = { pages: 0 };
  #sites: number[] = [];
  #collecting: Touched[] = [];
  #epoch = 0;
  #ranges = 0;

  /** `otherRecords` counts the records that are neither values nor about memory. */
  constructor(log: MemoryLog, otherRecords: () => number) {
    this.#log = log;
    this.#otherRecords = otherRecords;
  }

  /** The hot path: adds `count` elements if the site has just used the same view. @returns false if {@link add} is needed */
  tryAdd(site: number, view: unknown, index: number, count: number): boolean {
    const recent = this.recent[site];
    if (recent === undefined || recent.view !== view || recent.records !== this.#log.recorder.records) return false;
    if (index === recent.index || !recent.isShared) return true;
    const { further, width } = recent;
    return (
      further !== undefined &&
      index >>> 0 === index &&
      index < recent.length &&
      further.tryAdd(recent.offset + index * width, count * width)
    );
  }

  /** For `view[key]`. */
  element(site: number, isWrite: boolean, view: unknown, key: unknown): void {
    const index = typeof key === 'bigint' || (typeof key === 'string' && `${+key}` === key) ? +`${key}` : key;
    if (typeof index === 'number' && index % 1 === 0) guarded('shared memory', () => this.add(site, isWrite, view, index, 1, true));
  }

  /** `index` and `count` are in elements. If one is NaN, any element may have been used. */
  add(site: number, isWrite: boolean, view: unknown, index: number, count: number, isElement = false): void {
    const log = this.#log;
    if (log.recorder.isBusy) return;
    const shared = log.viewOf(view, site === 0);
    if (shared === null && site === 0) return;
    if (this.#epoch !== this.#otherRecords() || this.#usage.pages >= maxPages) this.endEpoch();
    const recent = this.#recentAt(site);
    if (shared !== null) {
      const { buffer, offset, width, isDataView } = shared;
      const length = lengthOf(view, isDataView);
      if (index < 0 || index >= length || count <= 0 || (isElement && isDataView)) return;
      const isExact = index + count > 0;
      const verb = isWrite ? 'write' : 'read';
      const step = isExact && site !== 0 ? verb : (`possible ${verb}` as const);
      recent.further = this.#touch(site, step, buffer, offset + (isExact ? index * width : 0), (isExact ? count : length) * width);
      recent.index = isExact ? index : -1;
      recent.offset = offset;
      recent.width = width;
      recent.length = length;
    }
    recent.view = view;
    recent.isShared = shared !== null;
    recent.records = log.recorder.records;
  }

  /** The site may have read any byte of any buffer that this thread has had. O(buffers), once in each epoch. */
  addUnknownRead(site: number): void {
    const { recorder, sizes } = this.#log;
    if (recorder.isBusy) return;
    if (this.#epoch !== this.#otherRecords()) this.endEpoch();
    const recent = this.#recentAt(site);
    if (recent.view === sizes && recent.records === recorder.records) return;
    for (let at = 0; at < sizes.length; at++) this.#touch(site, 'possible read', at + 1, 0, sizes[at]!);
    recent.view = sizes;
    recent.records = recorder.records;
  }

  #recentAt(site: number): Recent {
    const all = this.recent;
    for (let at = all.length; at <= site; at++) all[at] = undefined;
    if (all[site] === undefined) this.#sites[this.#sites.length] = site;
    all[site] ??= new Recent();
    return all[site];
  }

  #touch(site: number, step: MemoryStep, buffer: number, offset: number, bytes: number): ByteSet | undefined {
    const { touched } = this.recent[site]!;
    touched[buffer] ??= [];
    const kinds = touched[buffer];
    let at = 0;
    while (at < kinds.length && kinds[at]!.step !== step) at++;
    kinds[at] ??= { step, offset: 0, bytes: 0, ticket: 0, further: undefined };
    const known = kinds[at]!;
    if (known.offset === offset && known.bytes === bytes) return known.further;
    if (known.bytes === 0 || bytes > maxCollectedBytes) {
      this.#log.step(step, site, buffer, offset, bytes);
      known.offset = offset;
      known.bytes = bytes;
      return known.further;
    }
    if (known.further === undefined) {
      known.ticket = this.#log.step(step, site, buffer, offset, bytes, { hasRanges: true });
      known.further = new ByteSet(this.#usage);
      this.#collecting[this.#collecting.length] = known;
      this.#log.recorder.requestFlush();
    }
    known.further.add(offset, bytes);
    return known.further;
  }

  /** Records what was collected, and lets go of the views. */
  endEpoch(): void {
    const log = this.#log;
    this.#epoch = this.#otherRecords();
    if (this.#sites.length === 0) return;
    for (let at = 0; at < this.#sites.length; at++) {
      // A loop may still have this entry.
      this.recent[this.#sites[at]!]!.view = undefined;
      this.recent[this.#sites[at]!]!.touched.length = 0;
      this.recent[this.#sites[at]!] = undefined;
    }
    for (let at = 0; at < this.#collecting.length; at++) {
      const { ticket, further } = this.#collecting[at]!;
      further!.visitRanges((range, isLast) => {
        if (++this.#ranges > maxMemorySteps) return log.doubt('budget');
        log.recorder.observe('memoryRange', 0, { ticket, ...range, isLast }, true);
        log.records++;
      });
    }
    this.#sites = [];
    this.#collecting = [];
    this.#usage.pages = 0;
  }
}
