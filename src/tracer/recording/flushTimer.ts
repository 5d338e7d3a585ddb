// The flush timer: writes buffered records regularly, without keeping the program running or being visible to it.

import { setTimeout } from 'node:timers';
import { guarded } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';

/** A rare duration, because Node.js keeps timers of equal duration in one list, which affects the order in which they fire. */
const delayMs = 14;
/** At level `watch`, if records go straight to the file. Each run of the timer takes about 0.1 ms. */
const watchDelayMs = 101;
/** After a longer pause, the timer runs early. Otherwise the next sample of the utilization would spread much work over the pause. */
const maxPauseNs = 300e6;

// Captured at startup, because the program may replace them.
const { notify, waitAsync } = Atomics;
const { then } = Promise.prototype;

/**
 * Shared memory for `Atomics.waitAsync`, which serves as the timer: a wait ends by its timeout, unless a flush is urgent.
 * V8 reports that in a task of its own. Unlike a timeout of Node.js, it doesn't run in one pass with the program's timers (which
 * shows as `runNextTicks` in stacks), doesn't keep the process running, and is not an active resource.
 * Undefined if the thread has no shared memory (`--enable-sharedarraybuffer-per-context`).
 */
const cell: Int32Array | undefined = typeof SharedArrayBuffer === 'function' ? new Int32Array(new SharedArrayBuffer(4)) : undefined;

export interface FlushDependencies {
  /**
   * Called shortly after the program has run.
   * @param hasTurned - whether the event loop has made a whole turn since the last call; unknown for an urgent flush
   * @returns whether to call it again even if the program is idle
   */
  afterActivity(hasTurned: boolean): boolean;
  /** Whether the program has async hooks, which would see the two promises of a wait. An unreferenced timeout is then used instead. */
  hasProgramHooks(): boolean;
}

/**
 * Starts a timer that runs only while there are records to write or requests to check, so that it doesn't wake an idle program.
 * @returns the timeout, which the caller must exclude from the trace
 */
export function startFlushTimer(recorder: Recorder, { afterActivity, hasProgramHooks }: FlushDependencies): NodeJS.Timeout {
  let isArmed = true;
  let lastRunNs = 0;
  const onTimeout = (outcome: 'ok' | 'timed-out' = 'timed-out'): void => {
    let isNeeded = false;
    // Guarded, because it calls Node.js functions that depend on what the program may have replaced.
    guarded(() => {
      isNeeded = afterActivity(outcome === 'timed-out');
    });
    isArmed = isNeeded || recorder.hasUnwritten;
    if (isArmed) recorder.flush();
    else recorder.suspendBuffering();
    lastRunNs = recorder.clock.time;
    // More records are likely to follow.
    if (isArmed) start();
  };
  const timeout: NodeJS.Timeout = setTimeout(() => {
    // Linked to itself, it neither expires nor is scheduled. Restarting an expired timeout would create an async resource with a new id,
    // which the program's own hooks would see. A scheduled one would keep the program running if Node.js miscounts its referenced
    // timers, as it does after a stack overflow in `setTimeout`.
    const links = timeout as unknown as Record<'_idleNext' | '_idlePrev', object>;
    links._idleNext = links._idlePrev = timeout;
    onTimeout();
  }, delayMs).unref();
  // Captured at startup, because the program may replace the method of the prototype.
  const refresh = timeout.refresh.bind(timeout);
  const start = (): void => {
    const canWait = recorder.journal !== undefined && recorder.bufferBytes === 0 && recorder.clock.time - lastRunNs < maxPauseNs;
    const waitMs = canWait ? watchDelayMs : delayMs;
    if (cell === undefined || hasProgramHooks()) refresh();
    else recorder.withoutRecording(() => Reflect.apply(then, waitAsync(cell, 0, 0, waitMs).value, [onTimeout]));
  };
  recorder.requestFlush = (isUrgent) => {
    if (!isArmed) start();
    // Set last: `start` throws while V8 rejects the promise of a module that has thrown, and the caller then tries again (see promises.ts).
    isArmed = true;
    if (isUrgent && cell !== undefined) notify(cell, 0);
  };
  return timeout;
}
