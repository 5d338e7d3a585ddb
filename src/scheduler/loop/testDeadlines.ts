// Decides when a timeout of `node:test` expires under `explore --all`: only if the sleeps that the test asks for add up to it.
//
// A *deadline* is the timer of such a timeout. The *asked time* of a callback is that of the step which started it, plus the duration of
// its sleep. It does not depend on the order in which the search has run other timers.
//
//     test({ timeout: 300 }, …)       deadline at 300
//     await sleep(200);               asked time 200, so it may run
//     await sleep(200);               asked time 400, so it waits, and the deadline expires when nothing else can run
//
// The search also runs a callback after others with later asked times. A test that waits for it has not asked for that delay, so the
// delay is added to each pending deadline.

import { isFileEffect, type StepKind } from '../../model/schedule/stepKinds.ts';
import { nextStepId, type Operation } from '../operations.ts';
import type { LoopParts } from './phases.ts';

interface Pending {
  readonly name: string;
  readonly operation: Operation;
  readonly kind: StepKind;
}

interface Timing {
  /** In milliseconds since the start of the program. That of a deadline includes its {@link Timing.excusedMs}. */
  askedMs: number;
  /** The longest delay of a callback while this deadline was pending. */
  excusedMs: number;
  /** The virtual time of a timer, which `refresh` changes. */
  readonly dueMs: number | undefined;
  /** The line of a sleep in the step that started it, if that sleep can have other durations. */
  readonly varyingLine: string | undefined;
}

export class TestDeadlines {
  readonly #parts: LoopParts;
  readonly #onVaryingSleep: (line: string) => void;
  #timings = new Map<string, Timing>();
  #deadlines: readonly Timing[] = [];
  /** The asked and the virtual time at which the last step started. */
  #step = { askedMs: 0, virtualMs: 0 };
  #latestAskedMs = 0;

  /** @param onVaryingSleep - gets the line of a sleep before a deadline, whose duration depends on chance or on a clock */
  constructor(parts: LoopParts, onVaryingSleep: (line: string) => void) {
    this.#parts = parts;
    this.#onVaryingSleep = onVaryingSleep;
  }

  /** Call this after each step. Returns the callbacks that may run next. `varyingLine` is that of such a sleep in the step. */
  admit<Callback extends Pending>(pending: readonly Callback[], varyingLine: string | undefined): readonly Callback[] {
    this.#timings = new Map(pending.map((each) => [each.name, this.#timingOf(each, varyingLine)]));
    const timingOf = ({ name }: Callback): Timing => this.#timings.get(name)!;
    const deadlines = pending.filter(isDeadline);
    this.#deadlines = deadlines.map(timingOf);
    if (deadlines.length === 0) return pending;

    const others = pending.filter((each) => !isDeadline(each));
    for (const line of others.flatMap((each) => timingOf(each).varyingLine ?? [])) this.#onVaryingSleep(line);
    const first = deadlines.reduce((best, each) => (timingOf(each).askedMs < timingOf(best).askedMs ? each : best));
    const inTime = others.filter((each) => !followsTimers(each.kind) || timingOf(each).askedMs < timingOf(first).askedMs);
    return inTime.length > 0 ? inTime : [first];
  }

  /** Call this when virtual time has advanced to the step of an admitted callback. */
  startStep({ name, kind }: Pending): void {
    const { askedMs } = this.#timings.get(name)!;
    this.#step = { askedMs, virtualMs: Math.floor(this.#parts.time.nowMs) };
    // A file operation is independent of most steps, so its place among them must not count. Its completion does.
    if (isFileEffect(kind)) return;
    this.#latestAskedMs = Math.max(this.#latestAskedMs, askedMs);
    for (const deadline of this.#deadlines) {
      const furtherMs = Math.max(0, this.#latestAskedMs - askedMs - deadline.excusedMs);
      deadline.excusedMs += furtherMs;
      deadline.askedMs += furtherMs;
    }
  }

  #timingOf({ name, operation, kind }: Pending, varyingLine: string | undefined): Timing {
    const { time, timers } = this.#parts;
    const dueMs = kind === 'timer' ? timers.dueMsOf(nextStepId(operation)) : undefined;
    const known = this.#timings.get(name);
    if (known !== undefined && known.dueMs === dueMs) return known;
    // A synchronous wait has advanced the virtual time within the step.
    const afterMs = (dueMs ?? Math.floor(time.nowMs)) - this.#step.virtualMs;
    return { askedMs: this.#step.askedMs + afterMs, excusedMs: 0, dueMs, varyingLine: kind === 'timer' ? varyingLine : undefined };
  }
}

export function isDeadline({ operation }: Pending): boolean {
  return operation.site.isDeadline === true;
}

/** A timer that is due runs before these. */
function followsTimers(kind: StepKind): boolean {
  return kind === 'timer' || kind === 'completion';
}
