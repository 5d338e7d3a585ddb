// The probes of the loops and timers that another call can end: see transform/conditions.
//
// While such a loop waits, its condition is read at the start of each callback and reaction. That shows which one has changed it, in
// whatever file or package, and a write costs nothing.

import { guarded } from '../../base/guard.ts';
import { dataProperty, isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Tracer } from '../../sources/feature.ts';
import { ConditionValues, type ReadOperands } from './conditionValues.ts';
import { WatchedLoop } from './watchedLoop.ts';

interface LoopHandle {
  round(): void;
  end(): void;
}

export interface LoopProbes {
  /** The first round of a loop starts. */
  start(site: number, read: ReadOperands, isOpaque: number): LoopHandle;
  /** A timer has been started, whose callback decides whether it repeats. */
  timer<T>(site: number, read: ReadOperands, isOpaque: number, timer: T): T;
}

/** The references are weak, so that a heap snapshot does not show the tracer as the holder of a wait. */
interface Entry {
  readonly loop: WeakRef<WatchedLoop>;
  readonly timer: WeakRef<object> | undefined;
  isOver: boolean;
}

/** Each reading has to be earned by this much time, which bounds their share of it. */
const nsPerReading = 100e3;
const maxSavedReadings = 1000;
/** In readings. */
const costOfStart = 8;
const maxLoops = 32;
/** A loop that is not read gets a record only if it has lasted so long. */
const minUnreadNs = 10e6;
const part = 'loops';
const ignored: LoopHandle = { round() {}, end() {} };

export function createLoopProbes({ recorder, resources }: Tracer): LoopProbes {
  const { clock } = recorder;
  const loopsByTimer = new WeakMap<object, WatchedLoop>();
  let entries: Entry[] = [];
  /** The readings so far are paid for at this time. */
  let paidNs = Number.NEGATIVE_INFINITY;
  let hasMissedReading = false;
  const pay = (readings: number): boolean => {
    if (paidNs > clock.time) return false;
    paidNs = Math.max(paidNs, clock.time - maxSavedReadings * nsPerReading) + readings * nsPerReading;
    return true;
  };

  const readAll = (isCallback: boolean): void => {
    let hasEnded = false;
    for (const entry of entries) {
      const loop = entry.isOver ? undefined : entry.loop.deref();
      const timer = entry.timer?.deref();
      if (loop === undefined || dataProperty(timer, '_destroyed') === true) entry.isOver = hasEnded = true;
      if (loop === undefined) continue;
      loop.read(hasMissedReading, isCallback);
      if (isCallback && timer !== undefined && timer === resources.current()) startTick(loop);
    }
    hasMissedReading = false;
    if (hasEnded) entries = entries.filter(({ isOver }) => !isOver);
    if (entries.length === 0) recorder.beforeCode = undefined;
  };
  const startTick = (loop: WatchedLoop): void => {
    loop.recordEnd();
    loop.forgetChanges();
    loop.startRound();
  };
  const beforeCode = (isCallback: boolean): void => {
    if (pay(entries.length)) guarded(part, readAll, isCallback);
    else hasMissedReading = true;
  };
  const mayWatch = (): boolean => entries.length < maxLoops && pay(costOfStart);
  const watch = (site: number, read: ReadOperands, isOpaque: number, timer?: object): { loop: WatchedLoop; entry: Entry } => {
    const loop = new WatchedLoop(recorder, site, new ConditionValues(read), isOpaque === 1);
    const entry = { loop: new WeakRef(loop), timer: timer && new WeakRef(timer), isOver: false };
    entries.push(entry);
    recorder.beforeCode = beforeCode;
    return { loop, entry };
  };

  const startLoop = (site: number, read: ReadOperands, isOpaque: number): LoopHandle => {
    const { loop, entry } = watch(site, read, isOpaque);
    const round = (): void => loop.startRound();
    const end = (): void => {
      entry.isOver = true;
      if (!mayRecordEnd(recorder)) return;
      if (hasMissedReading) loop.read(true, false);
      loop.recordEnd();
    };
    return { round: () => guarded(part, round), end: () => guarded(part, end) };
  };
  const startTimer = (site: number, read: ReadOperands, isOpaque: number, timer: unknown): void => {
    // A fake timer has no callback of its own.
    if (!isObject(timer) || dataProperty(timer, '_destroyed') !== false) return;
    const { loop } = watch(site, read, isOpaque, timer);
    loopsByTimer.set(timer, loop);
    loop.startRound();
  };
  return {
    start(site, read, isOpaque) {
      if (!recorder.hasFullDetail) return ignored;
      return mayWatch() ? (guarded(part, startLoop, site, read, isOpaque) ?? ignored) : new UnreadLoop(recorder, site);
    },
    timer(site, read, isOpaque, timer) {
      if (recorder.hasFullDetail && mayWatch()) guarded(part, startTimer, site, read, isOpaque, timer);
      return timer;
    },
  };
}

/** Not after an `await` has thrown, because the task has no record of its resumption yet. */
function mayRecordEnd(recorder: Recorder): boolean {
  return recorder.hasFullDetail && !recorder.isReactionPending;
}

/** Most loops in hot code are beyond the budget, so this costs only one small object. */
class UnreadLoop implements LoopHandle {
  private readonly recorder: Recorder;
  private readonly site: number;
  private readonly startNs: number;

  constructor(recorder: Recorder, site: number) {
    this.recorder = recorder;
    this.site = site;
    this.startNs = recorder.clock.time;
  }

  round(): void {}

  end(): void {
    if (this.recorder.clock.time - this.startNs >= minUnreadNs && mayRecordEnd(this.recorder)) guarded(part, UnreadLoop.record, this);
  }

  private static record(loop: UnreadLoop): void {
    loop.recorder.observe('loopEndUnknown', loop.site, { startNs: loop.startNs });
  }
}
