// Records what retains the pending promises: when the process ends or is stopped while calls wait, and on request.

import { dirname } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import type { Worker } from 'node:worker_threads';
import { attempt } from '../../../model/attempt.ts';
import {
  type Holder,
  type HolderReport,
  maxAutomaticHeapBytes,
  maxHeapBytes,
  snapshotMemoryRatio,
  snapshotRequestName,
  stoppingSuffix,
  takenSuffix,
} from '../../../model/contract/holders.ts';
import { defaultThresholds } from '../../../model/contract/launch.ts';
import { guarded } from '../../base/guard.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { join } from '../../base/joinPath.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { readdirSync, renameSync, writeFileSync } from '../../base/originalFs.ts';
import { removeUnobserved } from '../../base/removeUnobserved.ts';
import type { StopWatcher } from '../../recording/mapping.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { hasFinished } from '../../sources/processEmit.ts';
import { maxListedPromises } from '../../tasks/promises.ts';
import { isEmptyAfterCollection } from './collectGarbage.ts';
import { recordUncalled } from './continuations.ts';
import { freeMemoryBytes } from './freeMemory.ts';
import { pipeSnapshot } from './pipeSnapshot.ts';

/** No wait of a younger process has lasted long. */
const minAgeNs = 1e9;
// Captured at startup, because the program may replace them.
const heapStatistics = getHeapStatistics;
const { hrtime, pid } = process;
const readNs = hrtime.bigint;

export const retainers: Feature = {
  name: 'retainers',
  level: 'full',
  start(tracer) {
    if (!workerThreads.isMainThread) return { beforeEnd: () => hasFinished() && recordUncalled(tracer) };
    const snapshots = new Retainers(tracer);
    return {
      threadConstructed: (worker) => snapshots.addWorker(worker),
      afterActivity: () => snapshots.update(),
      beforeEnd: () => hasFinished() && snapshots.onFinished(),
    };
  },
};

class Retainers {
  readonly #parts: Tracer;
  readonly #startNs = readNs();
  readonly #catchSignals: ReturnType<StopWatcher['watchStops']>;
  /** A parent that has forked this process may give it little time to end, as Jest does. */
  readonly #isForked: boolean;
  #catchesStops = false;
  #catchesRequests = false;
  /** A worker would run on during the snapshot of a stop, so there is none while one exists. The thread of module hooks is one too. */
  #workers: Worker[] = [];

  constructor(parts: Tracer) {
    this.#parts = parts;
    if (parts.contract.takesHeapSnapshot === true && parts.recorder.promises === 0) parts.promises.pending = new SafeWeakMap();
    const onSignal = (isStop: boolean, sender: number): void => (isStop ? this.#onStop(sender) : this.#onRequest());
    const parent = parts.contract.takesHeapSnapshot === true && this.#isTraced(process.ppid) ? process.ppid : 0;
    this.#isForked = parent !== 0 && process.connected === true;
    const { stopDelayMs } = { ...defaultThresholds, ...parts.contract.thresholds };
    this.#catchSignals = parts.addon?.watchStops(onSignal, parent, stopDelayMs);
  }

  addWorker(worker: Worker): void {
    this.#workers.push(worker);
    this.update();
  }

  get #hasWaits(): boolean {
    return this.#knowsAllPromises && this.#parts.recorder.hasOpenCalls;
  }

  get #knowsAllPromises(): boolean {
    const { resources, isAttached } = this.#parts;
    // Only then does every promise so far have its id.
    return resources.isEnabled && resources.interruptions === 0 && !isAttached;
  }

  /** To be called shortly after the program has run. Signals are caught only while a call waits. */
  update(): void {
    if (this.#workers.length > 0) this.#workers = this.#workers.filter(({ threadId }) => threadId !== -1);
    const requests = this.#hasWaits;
    const stops = requests && this.#parts.contract.takesHeapSnapshot === true && this.#workers.length === 0;
    if (requests === this.#catchesRequests && stops === this.#catchesStops) return;
    [this.#catchesStops, this.#catchesRequests] = [stops, requests];
    this.#catchSignals?.(stops, requests);
  }

  /** To be called when the thread has run out of work, before its last record. */
  onFinished(): void {
    const hasUncalled = recordUncalled(this.#parts);
    if (this.#parts.contract.takesHeapSnapshot !== true || this.#isForked) return;
    if (this.#hasWaits || (hasUncalled && this.#knowsAllPromises)) this.#record(maxAutomaticHeapBytes, !hasUncalled);
  }

  /** A snapshot lists the pending promises that are still in memory. If there are none, its report is known without it. */
  #isNothingHeld(): boolean {
    const {
      recorder,
      promises: { pending },
    } = this.#parts;
    return pending !== undefined && recorder.promises <= maxListedPromises && attempt(() => isEmptyAfterCollection(pending)) === true;
  }

  /** A part of the program that ends this process must not have to wait for it. */
  #onStop(sender: number): void {
    if (readNs() - this.#startNs < minAgeNs || this.#parts.hasProgramHooks() || this.#isTraced(sender)) return;
    const { recorder, contract } = this.#parts;
    recorder.clock.keepingReading(() => recorder.observe('stopSignalled', 0, {}));
    // The launcher holds back SIGKILL for as long as this file exists.
    const file = join(contract.folder, pid + stoppingSuffix);
    attempt(() => writeFileSync(file, '', { flag: 'wx' }));
    this.#between(maxAutomaticHeapBytes);
    removeUnobserved(file);
  }

  #onRequest(): void {
    const file = join(this.#parts.contract.folder, snapshotRequestName(pid));
    // Throws if something else has sent the signal.
    renameSync(file, file + takenSuffix);
    guarded('retainers', () => this.#between(maxHeapBytes));
    removeUnobserved(file + takenSuffix);
  }

  /** The time of the snapshot is no stall of the program. */
  #between(maxBytes: number): void {
    const { recorder, stallDetector, readStates } = this.#parts;
    // The turn has ended with its last event. The event loop doesn't count the wait since then as idle, because a signal has ended it.
    stallDetector.startTurn(recorder.clock.time, recorder.clock.read(), 0);
    readStates('turn');
    // The process may be killed during the snapshot.
    recorder.flush();
    recorder.now();
    this.#record(maxBytes);
    recorder.flush();
    stallDetector.restart(recorder.now());
  }

  #isTraced(other: number): boolean {
    return other !== 0 && readdirSync(this.#parts.contract.folder).some((name) => name.startsWith(`${other}-`));
  }

  /** At the clock's last reading. */
  #record(maxBytes: number, collectsFirst = false): void {
    const { recorder, contract, stacks } = this.#parts;
    const heapBytes = heapStatistics().used_heap_size;
    const startNs = readNs();
    const found: { report: HolderReport | null } = { report: null };
    const take = (): void => {
      found.report = recorder.withoutRecording(() =>
        collectsFirst && this.#isNothingHeld()
          ? { promises: [], isCut: false }
          : pipeSnapshot(dirname(contract.preload), contract.folder, contract.includedPaths),
      );
    };
    const lackingBytes =
      heapBytes > maxBytes ? 0 : Math.max(0, heapBytes * snapshotMemoryRatio - recorder.withoutRecording(freeMemoryBytes));
    const fits = heapBytes <= maxBytes && lackingBytes === 0;
    if (fits) recorder.clock.keepingReading(() => attempt(take));
    const { report } = found;
    const outcome = report !== null ? 'taken' : fits ? 'failed' : 'too large';
    const lastPromise = report?.isCut ? report.promises[report.promises.length - 1]!.id : recorder.promises;
    const count = report?.promises.reduce((sum, { holders }) => sum + holders.length, 0) ?? 0;
    recorder.observe(
      'heapSnapshot',
      0,
      { outcome, lastPromise, holders: count, heapBytes, ns: Number(readNs() - startNs), lackingBytes },
      true,
    );
    const siteOf = ({ declared, variable }: Holder): number =>
      declared === null ? 0 : stacks.sites.siteOf({ ...declared, column: 1, name: variable });
    report?.promises.forEach(({ id, holders }) => {
      holders.forEach((holder) => void recorder.observe('holder', siteOf(holder), { ...holder, promise: id }, true));
    });
    report?.callbacks?.forEach((holder) => void recorder.observe('callbackHolder', siteOf(holder), holder, true));
  }
}
