// Decides whether the program's process may serve further runs, and makes the runs of a new process look like those of a warm one.

import { startedByUserVariable } from '../../model/schedule/contract.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { Steps } from '../steps.ts';
import type { WatchedThread } from '../watchProgram.ts';
import { findLoadingOption } from './leftovers.ts';
import { type WarmParts, WarmProcess } from './warmProcess.ts';

/** For the main thread of a process without a scheduled parent. */
export function keepWarm(
  { internals, folder, contract }: WatchedThread,
  parts: Omit<WarmParts, 'internals' | 'folder'>,
): WarmProcess | undefined {
  if (contract.keepsProgram !== true || process.env[startedByUserVariable] !== undefined) return undefined;
  const option = findLoadingOption(contract.scheduler);
  if (option === undefined) return new WarmProcess({ ...parts, internals, folder });
  parts.log.write(['obstacle', ['option', option]]);
  return undefined;
}

/** The first print opens a pipe, which a warm process has from its start. That must not change the names of the step's other operations. */
export function keepLineagesOnFirstPrint(steps: Steps): void {
  for (const name of ['stdout', 'stderr']) {
    const property = Object.getOwnPropertyDescriptor(process, name)!;
    intercept(property, 'get', (get, self) => {
      const { running } = steps;
      const count = running?.operationCount ?? 0;
      const stream = get.call(self);
      if (running !== undefined) running.operationCount = count;
      return stream;
    });
    Object.defineProperty(process, name, property);
  }
}
