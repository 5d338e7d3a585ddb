// Runs steps and logs them, and knows which one is running.

import { performance } from 'node:perf_hooks';
import { crc32 } from '../model/crc32.ts';
import { maxSteps, type Step, type StepId } from '../model/schedule/schedule.ts';
import type { StepKind } from '../model/schedule/stepKinds.ts';
import { nextStepId, type Operation, type Operations } from './operations.ts';
import type { Site, Sites } from './sites.ts';
import type { ThreadLog } from './threadLog.ts';
import type { VirtualTime } from './virtualTime.ts';

interface StepsParts {
  readonly time: VirtualTime;
  readonly log: ThreadLog;
  readonly sites: Sites;
  readonly operations: Operations;
  /** Texts for `performance.mark`, by step. */
  readonly marks: ReadonlyMap<StepId, string>;
}

export class Steps {
  /** Undefined between steps. */
  running: { readonly id: StepId; readonly site: Site } | undefined;
  onStep: ((step: Step, site: Site) => void) | undefined;
  readonly #parts: StepsParts;
  #count = 0;

  constructor(parts: StepsParts) {
    this.#parts = parts;
  }

  /** Creates an operation at the site of the current stack. */
  startOperation(type: string): Operation {
    const { sites, operations } = this.#parts;
    return operations.create(sites.current(type, this.running?.site), this.running?.id);
  }

  /** Call this before the code of the operation's next step runs. */
  begin(operation: Operation, kind: StepKind, bytes?: Uint8Array): void {
    const { time, log, marks } = this.#parts;
    const { cause, site } = operation;
    const id = nextStepId(operation);
    const step: Step = { id, kind, atMs: time.nowMs, ...(cause && { cause }), ...(bytes && { data: [bytes.length, crc32(bytes)] }) };
    operation.stepCount++;
    operation.cause = id;
    this.running = { id, site };
    if (++this.#count <= maxSteps) log.write(['step', step]);
    this.onStep?.(step, site);
    if (marks.has(id)) performance.mark(marks.get(id)!);
  }

  /** A synchronous wait has returned. The running step continues. */
  logReturn(): void {
    const { sites, operations } = this.#parts;
    const { running } = this;
    this.begin(operations.create(sites.derive('wait', undefined), running?.id), 'return');
    this.running = running;
  }

  /** Runs the next held callback of the operation. `length`: see {@link Operations.take}. Throws what the callback throws. */
  deliver(operation: Operation, length?: number): void {
    const { kind, bytes, run } = this.#parts.operations.take(operation, length);
    this.begin(operation, kind, bytes);
    run(bytes);
  }
}
