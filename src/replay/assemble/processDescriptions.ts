// Describes the runtime of each traced process, from the headers of its threads.

import { type ProcessDescription, threadPoolSizeOf } from '../../model/stored/machine.ts';
import type { KnownProcess } from '../processes/processes.ts';

export function describeProcesses(processes: readonly KnownProcess[]): readonly ProcessDescription[] {
  return processes.map(({ pid, threads }) => {
    const { nodeVersion, v8Version, uvVersion, threadPoolSize, heapLimitBytes } = threads[0].header;
    const heap = heapLimitBytes === undefined ? {} : { heapLimitBytes };
    return { pid, node: nodeVersion, v8: v8Version ?? '', uv: uvVersion ?? '', threadPoolSize: threadPoolSizeOf(threadPoolSize), ...heap };
  });
}
