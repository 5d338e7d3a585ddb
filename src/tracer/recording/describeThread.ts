// Collects the header of a thread's records.

import { readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { threadId } from 'node:worker_threads';
import type { ThreadHeader } from '../../model/contract/threadHeader.ts';
import { maskText } from '../../model/texts/secrets.ts';
import { readHeapLimitBytes } from '../features/eventLoop/loopCounters.ts';
import { readTitle } from '../features/nodes/followIdentity.ts';
import type { Launch } from '../base/takeLaunch.ts';
import type { Recorder } from './recorder.ts';

/**
 * Maximum age of a clock reading that is reused. Between the reading and its reuse V8 only switches to the next microtask, which
 * takes about 1 µs, and at most 5 µs in 99% of cases. A garbage collection or another process can add to that.
 */
const reusedReadingNs = 50_000;

export function describeThread(launch: Launch, { clock, bufferBytes }: Recorder): ThreadHeader {
  return {
    runId: launch.contract.runId,
    pid: process.pid,
    parentPid: process.ppid,
    threadId,
    parentThreadId: launch.parentThreadId,
    name: launch.workerName ?? basename(maskText(process.argv[1] ?? String(readTitle() ?? 'node'))),
    nodeVersion: process.versions.node,
    v8Version: process.versions.v8,
    uvVersion: process.versions.uv,
    osThread: readThreadId(),
    ...readThreadPoolSize(),
    ...(threadId === 0 ? { heapLimitBytes: readHeapLimitBytes() } : {}),
    startNs: clock.time,
    clockErrorNs: clock.alignmentErrorNs + reusedReadingNs,
    writeMode: bufferBytes === 0 ? 'mapped' : 'buffered',
    bufferBytes,
  };
}

/** The Linux thread id in the PID namespace of the process; 0 if unknown. `/proc/thread-self` links to `<pid>/task/<tid>`. */
function readThreadId(): number {
  if (process.platform !== 'linux') return 0;
  try {
    return Number(basename(readlinkSync('/proc/thread-self'))) || 0;
  } catch {
    // /proc is missing or not readable.
    return 0;
  }
}

function readThreadPoolSize(): Pick<ThreadHeader, 'threadPoolSize'> {
  const size = process.env.UV_THREADPOOL_SIZE;
  // Only the number, because the value may be any text, and the environment must not be recorded.
  return size === undefined ? {} : { threadPoolSize: String(Number.parseInt(size, 10)) };
}
