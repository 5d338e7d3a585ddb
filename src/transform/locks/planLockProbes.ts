// Finds the uses of locks, semaphores, pools and limiters in a file. Only the calls get probes, so the lock can come from any library.

import type { Node } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { planAcquisitions } from './acquisitions.ts';
import { indexFunctions } from './functionIndex.ts';
import { planJob } from './jobs.ts';
import { planCallbackLease } from './leases.ts';
import { planWorkerQueues } from './workerQueues.ts';

export function planLockProbes(program: Node, walk: Walk): void {
  const functions = indexFunctions(program);
  planAcquisitions(functions, walk);
  // Inner calls first, because one can be the whole body of an outer job.
  for (const { node } of functions[0]!.calls.toReversed()) {
    planJob(node, walk);
    planCallbackLease(node, walk);
  }
  planWorkerQueues(walk);
}
