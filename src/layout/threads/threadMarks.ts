// A thread's marks and aborts in order of time, alarms separately, for binary search.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { codeOf, eventKinds, isAlarm, markKinds } from '../../model/vocabulary.ts';

const markCode = codeOf(eventKinds, 'mark');
const stepCode = codeOf(markKinds, 'nodeStep');
const memoryCode = codeOf(markKinds, 'memoryStep');
const abortCode = codeOf(eventKinds, 'abort');

/** Whether events of this kind appear as points on the timeline: marks and aborts. */
export function isPointEvent(kind: number): boolean {
  return kind === markCode || kind === abortCode;
}

/** The events of marks, in order of time. */
export type MarkList = Pick<IntegerColumn, 'length' | 'at'>;

const noMarks: MarkList = new IntegerColumn();

/** Position of the first mark at or after `atNs`, searching from position `low`. O(log marks). */
export function firstMarkFrom({ events }: Trace, marks: MarkList, atNs: Nanoseconds, low = 0): number {
  return low + countBefore(marks.length - low, (position) => events.timeNs.at(marks.at(low + position)) < atNs);
}

export class ThreadMarks {
  #alarms: IntegerColumn | undefined;
  #others: IntegerColumn | undefined;

  get alarms(): MarkList {
    return this.#alarms ?? noMarks;
  }

  get others(): MarkList {
    return this.#others ?? noMarks;
  }

  /** Marks must be added in order of time. `kind` is a code in markKinds. */
  add(event: EventIndex, kind: number): void {
    if (kind === stepCode || kind === memoryCode) return;
    if (isAlarm(kind)) {
      this.#alarms ??= new IntegerColumn();
      this.#alarms.push(event);
    } else {
      this.#others ??= new IntegerColumn();
      this.#others.push(event);
    }
  }
}
