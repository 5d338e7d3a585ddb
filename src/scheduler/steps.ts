// Runs steps and logs them, and knows which one is running.

import { AsyncResource } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';
import { maxSteps, type ScheduleStep, type StepId } from '../model/schedule/schedule.ts';
import type { StepKind } from '../model/schedule/stepKinds.ts';
import { crc32 } from '../model/stored/crc32.ts';
import { countBytes, nextStepId, type Operation, type Operations, type RunningStep } from './operations.ts';
import type { Site, Sites } from './sites.ts';
import { hasOwnLine } from './sites.ts';
import type { ThreadLog } from './threadLog.ts';
import type { VirtualTime } from './virtualTime.ts';
import type { WallClock } from './wallClock.ts';

interface StepsParts {
  readonly time: VirtualTime;
  readonly wallClock: WallClock;
  readonly log: ThreadLog;
  readonly sites: Sites;
  readonly operations: Operations;
  readonly onEndless: () => void;
  /** Texts for `performance.mark`, by the lineage of a step or an operation. */
  readonly marks: ReadonlyMap<string, string>;
}

/** Beyond both limits, an interval keeps the thread running. Waiting for the time limit would only fill the log. */
const endless = { steps: 5000, ms: 600_000 };

export class Steps {
  /** Undefined between steps. */
  running: RunningStep | undefined;
  onStep: ((step: ScheduleStep, site: Site) => void) | undefined;
  /** Called for the first send of a step. */
  onSend: ((step: StepId) => void) | undefined;
  readonly #parts: StepsParts;
  #count = 0;

  constructor(parts: StepsParts) {
    this.#parts = parts;
  }

  /** For the next run of a warm process. */
  restart(): void {
    this.running = undefined;
    this.#count = 0;
  }

  /** Creates an operation at the site of the current stack. */
  startOperation(type: string): Operation {
    const { sites, operations, time } = this.#parts;
    if (this.running === undefined) time.restartWait();
    const operation = operations.create(sites.current(type, this.running?.site), this.running);
    this.mark(operation.lineage);
    return operation;
  }

  /** Marks the running code, if the launcher has asked for that. */
  mark(lineage: string): void {
    const text = this.#parts.marks.get(lineage);
    if (text !== undefined) performance.mark(text, { startTime: 0 });
  }

  /** Call this before the code of the operation's next step runs. */
  begin(operation: Operation, kind: StepKind, bytes?: Uint8Array): void {
    const { time, wallClock, log, marks } = this.#parts;
    const { cause, site, client } = operation;
    const id = nextStepId(operation);
    const lineage = `${operation.lineage}#${operation.stepCount}`;
    const dateMs = wallClock.startStep(id);
    const answers = bytes && operation.answers?.positionBefore(countBytes(operation.held));
    const step: ScheduleStep = {
      id,
      lineage,
      kind,
      atMs: time.nowMs,
      ...(dateMs === undefined ? {} : { dateMs }),
      ...(cause && { cause }),
      ...(bytes && { data: [bytes.length, crc32(bytes)] }),
      ...(answers && { answers }),
    };
    operation.stepCount++;
    operation.cause = id;
    this.running = { id, lineage, site, operationCount: 0 };
    const isLogged = ++this.#count <= maxSteps;
    if (isLogged) log.write(['step', step]);
    if (isLogged && operation.path && operation.stepCount === 1) log.write(['touch', id, { kind: 'file', name: operation.path }]);
    if (isLogged && client !== undefined && operation.stepCount === 1)
      log.write(['origin', operation.id, { client: client && hasOwnLine(client.site) ? client.id : null }]);
    if (kind === 'data') this.touchSocket(operation);
    if (this.#count > endless.steps && time.nowMs > endless.ms) this.#parts.onEndless();
    this.onStep?.(step, site);
    // In a scope of its own, or a timeline would attribute it to the previous callback.
    // Without a time of its own, the mark would read the virtual clock, and so advance it.
    if (marks.has(lineage)) new AsyncResource('scheduler').runInAsyncScope(() => performance.mark(marks.get(lineage)!, { startTime: 0 }));
  }

  touchSocket(operation: Operation | undefined): void {
    if (!operation?.handle || !this.running || operation.usedIn === this.running.id || this.#count > maxSteps) return;
    operation.usedIn = this.running.id;
    this.#parts.log.write(['touch', this.running.id, { kind: 'socket', name: (operation.client ?? operation).id }]);
    if (operation.server !== undefined) this.#parts.log.write(['touch', this.running.id, { kind: 'server', name: operation.server }]);
  }

  /** The running code writes to this stream or port. A command of a database has a step of its own instead. */
  noteSend(channel: Operation | undefined): void {
    const { running } = this;
    if (running === undefined || running.hasSent || running.site.isBackground || this.#count > maxSteps) return;
    if (channel === undefined || channel.site.isBackground || channel.answers !== undefined) return;
    running.hasSent = true;
    this.#parts.log.write(['sent', running.id]);
    this.onSend?.(running.id);
  }

  /** A synchronous wait has returned. The running step continues. */
  logReturn(): void {
    const { sites, operations } = this.#parts;
    const { running } = this;
    this.begin(operations.create(sites.derive('wait', undefined), running), 'return');
    this.running = running;
  }

  /** Runs the next held callback of the operation. `length`: see {@link Operations.take}. Throws what the callback throws. */
  deliver(operation: Operation, length?: number): void {
    const { kind, bytes, run } = this.#parts.operations.take(operation, length);
    this.begin(operation, kind, bytes);
    run(bytes);
  }
}
