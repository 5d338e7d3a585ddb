// Collects the header of a thread's records.

import { readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import { threadId } from 'node:worker_threads';
import type { ThreadHeader } from '../../model/contract/threadHeader.ts';
import { maskText } from '../../model/texts/secrets.ts';
import { dataProperty } from '../base/properties.ts';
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

/** On Windows, this is the title of the console, and libuv up to 1.51 aborts the process if that is empty. */
export function readTitle(): unknown {
  return process.platform === 'win32' ? undefined : dataProperty(process, 'title');
}

/**
 * Finds the size of the heap at which V8 aborts the process.
 * Of the main thread. V8's own figure includes the young generation, which can be several times as large as a limit that was set.
 */
function readHeapLimitBytes(): number {
  const limit = getHeapStatistics().heap_size_limit;
  const options = `${process.env.NODE_OPTIONS ?? ''} ${process.execArgv.join(' ')}`;
  const mebibytes = /.*--max[-_]old[-_]space[-_]size[= ](\d+)/s.exec(options)?.[1];
  return Math.min(limit, Number(mebibytes) * 2 ** 20 || limit);
}
