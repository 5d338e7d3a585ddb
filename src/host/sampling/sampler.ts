// Samples the CPU usage and memory of the processes of a run from the launcher, and writes them to a segment.

import { join } from 'node:path';
import { samplerPid, segmentFileName } from '../../model/contract/launch.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import { samplingIntervalNs } from '../../model/trace/counters.ts';
import { maxIdleMs, type Pace } from '../launch/pace.ts';
import { listSegments } from '../runFolder/runFolder.ts';
import { SampledMachine } from './sampledMachine.ts';
import { SampledProcess } from './sampledProcess.ts';
import { SeriesLog } from './seriesLog.ts';

export interface Sampling {
  /** The folder of the run. */
  readonly folder: string;
  readonly runId: string;
  /** `process.hrtime` at the start of the run, in nanoseconds. */
  readonly origin: bigint;
  /** Logical processors of the machine. */
  readonly cpus: number;
  /** Size at which the segment is continued in a new file. */
  readonly maxFileBytes: number;
  /** `/proc`, or another folder in tests. */
  readonly proc: string;
}

const intervalMs = samplingIntervalNs / 1e6;
/** The first processes have started after about this time. */
const firstDelayMs = 20;
/** Maximum share of one CPU that sampling may use. The interval grows, up to {@link maxIntervalMs}, to stay below it. */
const maxCpuShare = 1 / 50;
const maxIntervalMs = 1000;

/** While all processes are idle, they are only checked for activity, at this interval. */
const idleIntervalMs = 200;

/**
 * Samples until `stop` is called. Never throws, and does not keep the process alive.
 * @param pace - is notified of activity; if null, idle processes are sampled like active ones
 */
export function startSampling(sampling: Sampling, pace: Pace | null): { stop(): void } {
  try {
    return new Sampler(sampling, pace);
  } catch {
    return { stop: () => undefined };
  }
}

class Sampler {
  readonly #sampling: Sampling;
  readonly #log: SeriesLog;
  readonly #machine: SampledMachine;
  readonly #processes = new Map<number, SampledProcess>();
  /** Processes that have ended or can't be read. */
  readonly #ignoredPids = new Set<number>();
  #stoppedPids: readonly number[] = [];
  #timer: NodeJS.Timeout;
  readonly #pace: Pace | null;
  #lastNs: number;
  /** Until when all processes are known to have been idle, if that is after the last sample. */
  #idleUntilNs = 0;
  #costNs = 0;
  #passes = 0;
  #unsampledThreads = 0;

  constructor(sampling: Sampling, pace: Pace | null) {
    this.#pace = pace;
    this.#sampling = sampling;
    this.#lastNs = this.#now();
    const { runId, folder, proc, cpus, maxFileBytes } = sampling;
    const segment = { pid: samplerPid, startNs: this.#lastNs, threadId: 0 };
    this.#log = new SeriesLog(
      (fileIndex) => join(folder, segmentFileName({ ...segment, fileIndex })),
      { runId, startNs: this.#lastNs, everyMs: intervalMs },
      maxFileBytes,
    );
    this.#machine = new SampledMachine(proc, cpus, this.#log);
    this.#timer = setTimeout(() => this.#pass(), firstDelayMs).unref();
  }

  #now(): number {
    return Number(process.hrtime.bigint() - this.#sampling.origin);
  }

  #pass(): void {
    const nowNs = this.#now();
    const isIdle = this.#isIdle();
    if (isIdle && nowNs - this.#lastNs < maxIdleMs * 1e6) {
      this.#idleUntilNs = nowNs;
      this.#timer = setTimeout(() => this.#pass(), idleIntervalMs).unref();
      this.#pace?.report(false);
    } else {
      const continues = this.#takeSample();
      this.#pace?.report(!isIdle || !continues);
    }
  }

  #isIdle(): boolean {
    return this.#pace !== null && this.#processes.size > 0 && [...this.#processes.values()].every((process) => process.isUnchanged());
  }

  /** Also schedules the next pass. @returns whether sampling continues */
  #takeSample(): boolean {
    const before = process.cpuUsage();
    try {
      this.#sample(this.#now());
    } catch {
      // The disk is full, or the folder was deleted. Earlier samples remain.
      return false;
    }
    // Uses CPU time instead of elapsed time, which is long on a busy machine, where samples are most useful.
    const { user, system } = process.cpuUsage(before);
    const costNs = (user + system) * 1000;
    this.#costNs += costNs;
    this.#passes++;
    const delayMs = Math.min(maxIntervalMs, Math.max(intervalMs, costNs / 1e6 / maxCpuShare));
    this.#timer = setTimeout(() => this.#pass(), delayMs).unref();
    return true;
  }

  /** Ends an idle time with a sample of its own, so that the activity after it is not spread over it. */
  #sampleIdleTime(): void {
    if (this.#idleUntilNs <= this.#lastNs) return;
    // The mean of the machine includes the short time since then.
    this.#machine.sample();
    for (const process of this.#processes.values()) process.sampleIdle();
    this.#commit(this.#idleUntilNs);
  }

  #sample(nowNs: number): void {
    this.#sampleIdleTime();
    const passedNs = nowNs - this.#lastNs;
    this.#machine.sample();
    for (const [pid, process] of this.#processes) {
      if (process.sample(passedNs)) continue;
      this.#processes.delete(pid);
      this.#ignoredPids.add(pid);
      this.#unsampledThreads += process.refused.size;
    }
    this.#findProcesses();
    this.#commit(nowNs);
  }

  /** A process was stopped since the last sample if both have found it so. */
  #commit(atNs: number): void {
    this.#log.commit(atNs);
    const { code, fields } = observationTypes.processStopped;
    const stopped = [...this.#processes].flatMap(([pid, { isStopped }]) => (isStopped ? [pid] : []));
    for (const pid of stopped)
      if (this.#stoppedPids.includes(pid)) this.#log.observe(code, fields.encode({ pid, ns: atNs - this.#lastNs, agoNs: 0 }));
    this.#stoppedPids = stopped;
    this.#lastNs = atNs;
  }

  /** Every traced process creates a segment in the folder when it starts. */
  #findProcesses(): void {
    const pids = new Set(listSegments(this.#sampling.folder).map(({ pid }) => pid));
    for (const pid of pids) {
      if (pid === samplerPid || this.#processes.has(pid) || this.#ignoredPids.has(pid)) continue;
      try {
        this.#processes.set(pid, new SampledProcess(this.#sampling.proc, pid, this.#log));
      } catch {
        // The process has ended, or runs in a container with other pids.
        this.#ignoredPids.add(pid);
      }
    }
  }

  stop(): void {
    clearTimeout(this.#timer);
    try {
      this.#sample(this.#now());
      for (const process of this.#processes.values()) {
        this.#unsampledThreads += process.refused.size;
        process.close();
      }
      this.#machine.close();
      this.#log.commit(this.#lastNs);
      this.#log.close({ passes: this.#passes, costNs: this.#costNs, unsampledThreads: this.#unsampledThreads });
    } catch {
      // The disk is full, or the folder was deleted.
    }
  }
}
