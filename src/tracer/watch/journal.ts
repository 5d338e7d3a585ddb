// Collects the probes at level `watch`. Decides when the clock is read, and when the tasks that are in progress are recorded.

import { throttledCallNs } from '../../model/contract/levels.ts';
import type { Recorder } from '../recorder.ts';
import { currentAsyncId } from '../tasks/asyncResources.ts';
import type { AwaitedCalls } from './awaitedCalls.ts';
import { CurrentActivity } from './currentActivity.ts';
import { Entries, kindOf, maxDroppedNs, maxEntries, siteShift } from './entries.ts';
import { EntryWriter, entryKinds } from './entryWriter.ts';
import type { Turns } from './turns.ts';

/** A tight loop: this many probes in one callback, with less than {@link tightNs} from each to the next on average. */
const tightProbes = 256;
const tightNs = 1000;
/** In a tight loop, tasks without records read the clock only once in this many probes. */
const maxUnreadProbes = 64;
/** Room for what is added without a check: an entry with a time, those without, and the end of their turn. */
const reservedEntries = maxUnreadProbes + 2;
/** Tasks whose ids differ by a multiple of this share a slot, which can only merge two callbacks into one. */
const slots = 1024;
/** Lower than the id of any task, so its entries are always kept. */
const noTask = 0;

export class Journal {
  /** Whether entries stay for {@link throttledCallNs}, also beyond their turn, so that only longer calls need records. */
  isThrottled = false;
  readonly activity: CurrentActivity = new CurrentActivity();
  readonly #recorder: Recorder;
  readonly #turns: Turns;
  readonly #count: Int32Array;
  readonly #writer: EntryWriter;
  readonly #entries: Entries;
  #turn = 0;
  #firstTaskOfTurn = 0;
  /** The entries before this position can be added without a time. 0 if there are none, because the first one needs a time. */
  #untimedEnd = 0;
  /** The position of an entry that needs no reading of the clock. */
  #instantEntry = -1;
  #isTight = false;
  #readings = 0;
  // -0 makes V8 store these fields as doubles from the start.
  #firstReadingNs = -0;
  /** When the entries must be written. */
  #dueNs = -0;
  #asyncId = 0;
  /** By slot of a task: the last turn in which it resumed. */
  readonly #resumedIn = new Int32Array(slots);

  constructor(recorder: Recorder, turns: Turns, awaitedCalls: AwaitedCalls) {
    this.#recorder = recorder;
    this.#turns = turns;
    this.#count = turns.count;
    this.#writer = new EntryWriter(recorder, awaitedCalls, this.activity.followsContext);
    this.#entries = new Entries(recorder, this.#writer);
  }

  /** To be called when no async function is running. */
  start(): void {
    this.#writer.start();
    this.#entries.firstTask = this.#recorder.lastTask + 1;
    this.#startTurn();
  }

  get recordedCalls(): number {
    return this.#writer.recordedCalls;
  }

  /** Whether the task has records, because it started before the oldest entry. */
  isRecorded(task: number): boolean {
    return task < this.#entries.firstTask;
  }

  /** A call starts. @returns its task id */
  enter(site: number): number {
    this.add(entryKinds.enter | (site << siteShift), this.#recorder.lastTask + 1);
    this.#entries.setActivity(this.activity.idOfCall());
    return ++this.#recorder.lastTask;
  }

  /** `code`: one of {@link entryKinds}, and the site from bit `siteShift` on. */
  add(code: number, task: number): void {
    const entries = this.#entries;
    if (entries.length < this.#untimedEnd && task >= entries.firstTask && this.#count[0] === this.#turn) entries.add(code, task);
    else this.#addNow(code, task);
  }

  /** As {@link add}, for a probe that follows the last one without measurable time, or whose record has no time. */
  addInstant(code: number, task: number): void {
    const entries = this.#entries;
    if (entries.length < this.#untimedEnd) entries.add(code, task);
    else this.#addAtLastReading(code, task);
  }

  /** The next probe follows without measurable time. */
  expectInstant(): void {
    this.#instantEntry = this.#entries.length;
  }

  #addNow(code: number, task: number): void {
    if (this.#instantEntry !== this.#entries.length) this.#readClock(kindOf(code), task);
    this.#addAtLastReading(code, task);
    if (this.#isTight) this.#untimedEnd = this.#entries.length + maxUnreadProbes;
  }

  #addAtLastReading(code: number, task: number): void {
    const entries = this.#entries;
    if (entries.length >= maxEntries - reservedEntries) this.write();
    if (entries.length === 0) this.#open();
    entries.addWithTime(code, task);
    this.#untimedEnd = 0;
  }

  /** Records the tasks that are in progress. Called before every other record, which then belongs to the task that is running. */
  write(): void {
    if (this.#count[0] !== this.#turn) this.#endTurn();
    if (this.#entries.length === 0) return;
    this.#untimedEnd = this.#dueNs = 0;
    this.#instantEntry = -1;
    const recorder = this.#recorder;
    const { time } = recorder.clock;
    recorder.journal = undefined;
    try {
      this.#entries.write();
    } finally {
      recorder.journal = this;
      recorder.clock.time = time;
    }
  }

  /** As {@link write}, and also records that the other task ids so far are used up. The next `enter` record would do that otherwise. */
  writeAll(): void {
    this.write();
    this.#writer.skipTo(this.#recorder.lastTask);
  }

  #open(): void {
    this.#dueNs = this.#recorder.clock.time + (this.isThrottled ? throttledCallNs : maxDroppedNs);
    this.#recorder.requestFlush();
  }

  #endTurn(): void {
    if (this.#entries.length > 0 || this.#writer.isTurnOpen) this.#entries.addWithTime(entryKinds.turnEnd, noTask);
    if (!this.isThrottled) this.#dueNs = 0;
    this.#startTurn();
  }

  #startTurn(): void {
    this.#turn = this.#count[0]!;
    this.#firstTaskOfTurn = this.#recorder.lastTask + 1;
    this.#isTight = false;
    this.#readings = this.#untimedEnd = 0;
  }

  #readClock(kind: number, task: number): void {
    const time = this.#recorder.clock.read();
    const isNewTurn = this.#count[0] !== this.#turn;
    if (isNewTurn) this.#endTurn();
    if (time > this.#dueNs) this.write();
    if (isNewTurn || this.#startsCallback(kind, task)) this.#startCallback();
    if (this.#readings++ === 0) this.#firstReadingNs = time;
    else if (this.#readings === tightProbes) this.#measurePace();
  }

  /** Another callback is not part of a tight loop. */
  #startCallback(): void {
    this.#isTight = false;
    this.#readings = 0;
    this.#turns.startCallback();
  }

  /** Whether the event loop may have called another callback since the last probe. */
  #startsCallback(kind: number, task: number): boolean {
    if (kind === entryKinds.enter) {
      const previous = this.#asyncId;
      this.#asyncId = currentAsyncId() || previous;
      return this.#asyncId !== previous;
    }
    if (kind !== entryKinds.resume || task >= this.#firstTaskOfTurn || this.#resumedIn[task % slots] === this.#turn) return false;
    this.#resumedIn[task % slots] = this.#turn;
    return true;
  }

  /** A tight loop stays one as long as its readings are no further apart than the unread probes explain. */
  #measurePace(): void {
    const intervalNs = (this.#recorder.clock.time - this.#firstReadingNs) / tightProbes;
    this.#isTight = this.#turns.isExact && intervalNs < (this.#isTight ? tightNs * 8 : tightNs);
    this.#readings = 0;
  }
}
