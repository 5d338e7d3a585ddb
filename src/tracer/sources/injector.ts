// Finds the part of the scheduler that disturbs jobs for `explore --retry`.

import { performance } from 'node:perf_hooks';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { type Injector, injectorKey } from '../../model/schedule/retries.ts';

/** Undefined in any other run. The scheduler starts after the tracer, so ask only when the program runs. */
export function findInjector({ hasInjector }: Pick<LaunchContract, 'hasInjector'>): Injector | undefined {
  return hasInjector ? Reflect.get(performance, injectorKey) : undefined;
}
