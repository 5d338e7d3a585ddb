// Decides when a timeout of `node:test` expires under `explore --all`: only if the sleeps that the test asks for add up to it.
//
// A *deadline* is the timer of such a timeout. The *asked time* of a callback is that of the step which started it, plus the duration of
// its sleep. It does not depend on the order in which the search has run other timers.
//
//     test({ timeout: 300 }, …)       deadline at 300
//     await sleep(200);               asked time 200, so it may run
//     await sleep(200);               asked time 400, so it waits, and the deadline expires when nothing else can run
//
// The search also runs a callback after others with later asked times. The *clock time* includes such delays. A callback is too late only
// if both times say so. If just one does, it is unknown whether the test has waited for the delay, and the report says that.
//
// The polls of `t.waitFor` are the exception, because they only fill the time until a delayed callback runs. Its delay is excused for them.

import { isFileEffect, type StepKind } from '../../model/schedule/stepKinds.ts';
import type { LogLimit } from '../limitLog.ts';
import { describeCall, nextStepId, type Operation } from '../operations.ts';
import type { LoopParts } from './phases.ts';

interface Pending {
  readonly name: string;
  readonly operation: Operation;
  readonly kind: StepKind;
}

interface Timing {
  /** In milliseconds since the start of the program. */
  readonly askedMs: number;
  readonly clockMs: number;
  /** The longest delay of a callback while this deadline was pending. */
  excusedMs: number;
  /** The virtual time of a timer, which `refresh` changes. */
  readonly dueMs: number | undefined;
  /** The line of a sleep in the step that started it, if that sleep can have other durations. */
  readonly varyingLine: string | undefined;
}

export class TestDeadlines {
  readonly #parts: LoopParts;
  readonly #logLimit: LogLimit;
  #timings = new Map<string, Timing>();
  #deadlines: readonly Timing[] = [];
  /** The times at which the last step started. */
  #step = { askedMs: 0, clockMs: 0, virtualMs: 0 };
  #clockMs = 0;

  constructor(parts: LoopParts, logLimit: LogLimit) {
    this.#parts = parts;
    this.#logLimit = logLimit;
  }

  /** Call this after each step. Returns the callbacks that may run next. `varyingLine` is that of such a sleep in the step. */
  admit<Callback extends Pending>(pending: readonly Callback[], varyingLine: string | undefined): readonly Callback[] {
    this.#timings = new Map(pending.map((each) => [each.name, this.#timingOf(each, varyingLine)]));
    const timingOf = ({ name }: Callback): Timing => this.#timings.get(name)!;
    const deadlines = pending.filter(isDeadline);
    this.#deadlines = deadlines.map(timingOf);
    if (deadlines.length === 0) return pending;

    const others = pending.filter((each) => !isDeadline(each));
    for (const line of others.flatMap((each) => timingOf(each).varyingLine ?? [])) this.#logLimit('varyingSleep', line);
    const first = deadlines.reduce((best, each) => (timingOf(each).askedMs < timingOf(best).askedMs ? each : best));
    const inTime = others.filter((each) => this.#deadlines.every((deadline) => this.#judge(each, deadline) !== 'late'));
    return inTime.length > 0 ? inTime : [first];
  }

  /** Call this when virtual time has advanced to the step of an admitted callback. */
  startStep(callback: Pending): void {
    const { askedMs, clockMs } = this.#timings.get(callback.name)!;
    this.#step = { askedMs, clockMs: Math.max(this.#clockMs, clockMs), virtualMs: Math.floor(this.#parts.time.nowMs) };
    // A file operation is independent of most steps, so its place among them must not count. Its completion does.
    if (isFileEffect(callback.kind)) return;
    this.#clockMs = this.#step.clockMs;
    const isUncertain = !isDeadline(callback) && this.#deadlines.some((deadline) => this.#judge(callback, deadline) === 'uncertain');
    if (isUncertain) this.#logLimit('uncertainTimeout', describeCall(callback.operation));
    for (const deadline of this.#deadlines) deadline.excusedMs = Math.max(deadline.excusedMs, this.#clockMs - askedMs);
  }

  #judge({ name, kind, operation }: Pending, deadline: Timing): 'inTime' | 'uncertain' | 'late' {
    if (!followsTimers(kind)) return 'inTime';
    const { askedMs, clockMs } = this.#timings.get(name)!;
    if (operation.site.api === 'waitFor') return askedMs < deadline.askedMs + deadline.excusedMs ? 'inTime' : 'late';
    const asksTooMuch = askedMs >= deadline.askedMs;
    const isDueLater = clockMs >= deadline.clockMs;
    if (asksTooMuch !== isDueLater) return 'uncertain';
    return asksTooMuch ? 'late' : 'inTime';
  }

  #timingOf({ name, operation, kind }: Pending, varyingLine: string | undefined): Timing {
    const { time, timers } = this.#parts;
    const dueMs = kind === 'timer' ? timers.dueMsOf(nextStepId(operation)) : undefined;
    const known = this.#timings.get(name);
    if (known !== undefined && known.dueMs === dueMs) return known;
    // A synchronous wait has advanced the virtual time within the step.
    const afterMs = (dueMs ?? Math.floor(time.nowMs)) - this.#step.virtualMs;
    const { askedMs, clockMs } = this.#step;
    return {
      askedMs: askedMs + afterMs,
      clockMs: clockMs + afterMs,
      excusedMs: 0,
      dueMs,
      varyingLine: kind === 'timer' ? varyingLine : undefined,
    };
  }
}

export function isDeadline({ operation }: Pending): boolean {
  return operation.site.isDeadline === true;
}

/** A timer that is due runs before these. */
function followsTimers(kind: StepKind): boolean {
  return kind === 'timer' || kind === 'completion';
}
