// Groups threads by process.

import type { ThreadHeader } from '../../model/contract/threadHeader.ts';
import { type ProcessDescription, threadPoolSizeOf } from '../../model/stored/machine.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';

/** A thread whose segment has a header. */
export interface KnownThread {
  readonly replay: ThreadReplay;
  readonly header: ThreadHeader;
  /** See `ThreadInput`. */
  readonly cutBytes: number;
  /** See `ThreadInput`. */
  readonly damage: string | null;
}

export interface KnownProcess {
  readonly pid: number;
  readonly startNs: number;
  /** Ordered by start. The main thread is the first one, if it was recorded. */
  readonly threads: readonly KnownThread[];
}

/** Returns the processes, ordered by start. If a pid was reused, each main thread starts a new process. O(threads log threads). */
export function groupProcesses(threads: readonly KnownThread[]): readonly KnownProcess[] {
  const byStart = [...threads].sort((a, b) => a.header.startNs - b.header.startNs || a.header.threadId - b.header.threadId);
  const processes: { readonly pid: number; readonly startNs: number; readonly threads: KnownThread[] }[] = [];
  /** By pid: the last process that has started. */
  const lastByPid = new Map<number, KnownThread[]>();
  for (const thread of byStart) {
    const { pid, startNs, threadId } = thread.header;
    const last = lastByPid.get(pid);
    if (threadId !== 0 && last !== undefined) {
      last.push(thread);
      continue;
    }
    const own = [thread];
    processes.push({ pid, startNs, threads: own });
    lastByPid.set(pid, own);
  }
  return processes;
}

/** Describes the runtime of each traced process and the version of its tracer. */
export function describeProcesses(processes: readonly KnownProcess[]): readonly ProcessDescription[] {
  return processes.map(({ pid, threads }) => {
    const { nodeVersion, v8Version, uvVersion, threadPoolSize, heapLimitBytes } = threads[0].header;
    const heap = heapLimitBytes === undefined ? {} : { heapLimitBytes };
    const tracerVersion = threads.map(({ replay }) => replay.node.tracerVersion).find((version) => version !== '');
    return {
      pid,
      node: nodeVersion,
      v8: v8Version ?? '',
      uv: uvVersion ?? '',
      threadPoolSize: threadPoolSizeOf(threadPoolSize),
      ...heap,
      ...(tracerVersion !== undefined && { tracerVersion }),
    };
  });
}
