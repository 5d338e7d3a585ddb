// The steps that calls have made at level `watch`, and that have no record yet. Most calls end while they are here, and leave nothing.
//
// A trace is in the order of time, so a call that has waited for long is written with the steps that led to its wait:
//
//     steps      a starts, b starts, b waits, a waits │ c starts, c waits │ c resumes, c ends │ d starts, d waits
//     dropEnded  a starts, b starts, b waits, a waits │                                       │ d starts, d waits
//     write      a starts, b starts, b waits, a waits │                                         (d is too young, and stays)

import type { Clock } from '../../base/clock.ts';
import { failedCalls, requireStack, requireStackForLoops } from '../../base/stackOverflow.ts';
import type { Recorder } from '../../recording/recorder.ts';
import * as stepKinds from './stepKinds.ts';
import { activityAt, followsDropped, kindMask, maxSteps, siteShift, stride, taskAt, timeAt } from './stepLayout.ts';
import type { StepWriter } from './stepWriter.ts';

/** The steps between two calls of `dropEnded`, at least. So few stay in the cache of the CPU. */
const minFreeSteps = 256;
/** For the calls that start while the stack is too full to write any step. */
const spareSteps = maxSteps;
/** A shorter wait counts as running time, unless the event loop has turned or another call in progress has run. */
const maxDroppedWaitNs = 400_000;
/** A stack overflow while steps are written loses them. Older ones wait for enough stack; checking that for all would take too long. */
const maxUncheckedNs = 400_000;

export class RecentSteps {
  /** Tasks with a lower id have records, or have ended. */
  firstTask = 0;
  /** The position after the last step. */
  end = 0;
  /** At this position, {@link makeRoom} must be called before the next step. */
  limit: number = minFreeSteps * stride;
  /** No step can be added at this position. */
  readonly capacity: number = (maxSteps + spareSteps) * stride;
  // Fields and not variables of the module, because V8 then takes them for constants.
  /** The additional steps are for the end of a turn. */
  readonly #steps = new Float64Array((maxSteps + spareSteps + 2) * stride);
  /** By slot: the task whose end has been seen, and whose start has not. A task that finds its slot taken is kept until the next time. */
  readonly #ended = new Float64Array(maxSteps);
  /** The positions of the steps that are kept, the last one first. */
  readonly #kept = new Int32Array(maxSteps + spareSteps + 2);
  #start = 0;
  /** The position of the next step, if the last ones were dropped; otherwise −1. */
  #afterDropped = -1;
  #isWriting = false;
  /** With `declare`, like the fields of `Sampler`. */
  declare private readonly clock: Clock;
  readonly #recorder: Recorder;
  readonly #writer: StepWriter;

  constructor(recorder: Recorder, writer: StepWriter) {
    this.clock = recorder.clock;
    this.#recorder = recorder;
    this.#writer = writer;
  }

  get isEmpty(): boolean {
    return this.#start === this.end;
  }

  /** The records of the steps pass through the recorder, which must then not ask for them again. */
  get isWriting(): boolean {
    return this.#isWriting;
  }

  /** Infinite if there is no step. */
  get oldestNs(): number {
    return this.isEmpty ? Number.POSITIVE_INFINITY : this.#steps[this.#start + timeAt]!;
  }

  /** Adds a step at the clock's last reading. */
  add(code: number, task: number): void {
    const steps = this.#steps;
    const at = this.end;
    steps[at] = code;
    steps[at + taskAt] = task;
    steps[at + timeAt] = this.clock.time;
    this.end = at + stride;
  }

  /** For the next step. */
  setActivity(id: number): void {
    this.#steps[this.end + activityAt] = id;
  }

  /** O(1) for each step that has been added. @throws RangeError if the stack is almost full */
  makeRoom(): void {
    try {
      this.#dropEnded();
      if (this.end > (maxSteps / 2) * stride) this.write(Number.POSITIVE_INFINITY);
    } finally {
      this.limit = Math.min(this.end < maxSteps * stride ? maxSteps * stride : this.capacity, 2 * this.end + minFreeSteps * stride);
    }
  }

  /** Writes the steps up to a time, of the calls that have not ended or have records. */
  write(untilNs: number): void {
    this.#dropEnded();
    const steps = this.#steps;
    const { clock, lastTask } = this.#recorder;
    const { time } = clock;
    if (time - this.oldestNs > maxUncheckedNs) this.#requireStack();
    let stop = 0;
    while (stop < this.end && steps[stop + timeAt]! <= untilNs) stop += stride;
    let next = stop;
    while (next < this.end && (steps[next]! & kindMask) !== stepKinds.enter) next += stride;
    let at = 0;
    this.#isWriting = true;
    try {
      for (; at < stop; at += stride) this.#writeStep(at);
    } finally {
      this.#isWriting = false;
      failedCalls.count += (stop - at) / stride;
      clock.time = time;
      this.firstTask = next < this.end ? steps[next + taskAt]! : lastTask + 1;
      this.#start = stop;
      if (stop === this.end) {
        this.#start = this.end = 0;
        if (this.#afterDropped >= 0) this.#afterDropped = 0;
      }
    }
  }

  /** Also writes the gap of an earlier overflow, which needs more stack than a step. */
  #requireStack(): void {
    requireStack();
    const { time } = this.clock;
    this.clock.time = this.oldestNs;
    this.#isWriting = true;
    try {
      this.#recorder.begin();
    } finally {
      this.clock.time = time;
      this.#isWriting = false;
    }
  }

  #writeStep(at: number): void {
    const steps = this.#steps;
    const code = steps[at]!;
    const kind = code & kindMask;
    // Set first, because a new file that starts here gets this time.
    this.clock.time = steps[at + timeAt]!;
    // A stack overflow may have lost the start of the task.
    if (kind !== stepKinds.turnEnd) this.#writer.skipTo(this.firstTask - 1);
    this.#writer.write(kind, steps[at + taskAt]!, code >> siteShift, (code & followsDropped) !== 0);
    if (kind === stepKinds.enter && steps[at + activityAt] !== 0) this.#writer.claim(steps[at + activityAt]!);
  }

  /** Its loops call no function. If a stack overflow left it half done, steps would be written twice, and later calls get wrong ids. */
  #dropEnded(): void {
    requireStackForLoops();
    const { firstTask } = this;
    const steps = this.#steps;
    const ended = this.#ended;
    const kept = this.#kept;
    let count = 0;
    // Backwards, so that the end of a task is known before its other steps.
    for (let at = this.end - stride; at >= this.#start; at -= stride) {
      const task = steps[at + taskAt]!;
      const kind = steps[at]! & kindMask;
      const slot = task & (maxSteps - 1);
      if (task >= firstTask && kind === stepKinds.exit && ended[slot] === 0) ended[slot] = task;
      else if (task < firstTask || ended[slot] !== task) kept[count++] = at;
      else if (kind === stepKinds.enter) ended[slot] = 0;
    }
    let end = 0;
    let expected = this.#start;
    while (count > 0) {
      const at = kept[--count]!;
      const kind = steps[at]! & kindMask;
      const last = end - stride;
      const lastKind = end === 0 ? -1 : steps[last]! & kindMask;
      if (kind === stepKinds.turnEnd && lastKind === kind) continue;
      const endsWait = kind === stepKinds.resume && (lastKind === stepKinds.suspend || lastKind === stepKinds.suspendOnCall);
      if (endsWait && steps[last + taskAt] === steps[at + taskAt] && steps[at + timeAt]! - steps[last + timeAt]! <= maxDroppedWaitNs) {
        end = last;
        continue;
      }
      steps[end] = at === expected && at !== this.#afterDropped ? steps[at]! : steps[at]! | followsDropped;
      for (let field = 1; field < stride; field++) steps[end + field] = steps[at + field]!;
      end += stride;
      expected = at + stride;
    }
    this.#afterDropped = expected < this.end || this.#afterDropped === this.end ? end : -1;
    this.#start = 0;
    this.end = end;
  }
}
