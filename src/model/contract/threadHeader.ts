// The header of a thread's segments: what the tracer knows about the thread when it starts.

import type { WriteMode } from './launch.ts';

/** First record of every segment: describes the thread that writes it. */
export interface ThreadHeader {
  readonly runId: string;
  readonly pid: number;
  readonly parentPid: number;
  /** 0 in a process's main thread. */
  readonly threadId: number;
  /** `threadId` of the thread that created this worker; null in a main thread. */
  readonly parentThreadId: number | null;
  /** Name of the worker, or the program's file name. */
  readonly name: string;
  readonly nodeVersion: string;
  readonly v8Version?: string;
  readonly uvVersion?: string;
  /** Id of the OS thread, as seen from inside the process (its PID namespace); 0 if unknown. */
  readonly osThread?: number;
  /** `UV_THREADPOOL_SIZE` at the start of the process; absent if it was not set. */
  readonly threadPoolSize?: string;
  /** See `ProcessDescription`. Absent in a worker. */
  readonly heapLimitBytes?: number;
  readonly startNs: number;
  /** Maximum difference between a record's time and a clock reading at the same moment. */
  readonly clockErrorNs: number;
  readonly writeMode: WriteMode;
  /** Size of the write buffer in bytes: the maximum that is lost if the process is killed. 0 in `mapped` mode. */
  readonly bufferBytes: number;
  /** Set by a converter if the thread has no records for calls of `process.exit` and for closing a server. */
  readonly omitsEnds?: true;
}
