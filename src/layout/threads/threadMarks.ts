// A thread's marks and aborts in order of time, alarms separately, for binary search.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { codeOf, eventKinds, isAlarm, markKinds } from '../../model/vocabulary.ts';

const markCode = codeOf(eventKinds, 'mark');
const stepCode = codeOf(markKinds, 'nodeStep');
const abortCode = codeOf(eventKinds, 'abort');

/** Whether events of this kind appear as points on the timeline: marks and aborts. */
export function isPointEvent(kind: number): boolean {
  return kind === markCode || kind === abortCode;
}

/** Marks in order of time. */
export class MarkList {
  /** Event index of each mark. */
  readonly events: EventIndex[] = [];
  readonly timeNs: Nanoseconds[] = [];
  /** Code in markKinds. */
  readonly kind: number[] = [];
  readonly name: string[] = [];

  /** Position of the first mark at or after `at`, searching from position `low`. O(log marks). */
  firstAtOrAfter(at: Nanoseconds, low = 0): number {
    return low + countBefore(this.events.length - low, (position) => this.timeNs[low + position] < at);
  }
}

export class ThreadMarks {
  readonly alarms: MarkList = new MarkList();
  readonly others: MarkList = new MarkList();

  /** Marks must be added in order of time. `kind` is a code in markKinds. */
  add(event: EventIndex, timeNs: Nanoseconds, kind: number, name: string): void {
    if (kind === stepCode) return;
    const list = isAlarm(kind) ? this.alarms : this.others;
    list.events.push(event);
    list.timeNs.push(timeNs);
    list.kind.push(kind);
    list.name.push(name);
  }
}
