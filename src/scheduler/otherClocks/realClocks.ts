// Observes the use of the clocks that can't follow virtual time, so that the report can name them.

import hooks from 'node:perf_hooks';
import { intercept } from '../../tracer/base/patch.ts';
import { findOwner } from '../findOwner.ts';
import type { Internals } from '../internals.ts';

/** The tracer has kept the originals by now, so its own readings don't count. */
export function watchRealClocks({ module }: Internals, onReading: (name: string) => void): void {
  const watch = (label: string, instance: object, names: readonly string[]): void => {
    for (const name of names) {
      const owner = findOwner(instance, name);
      if (owner === null) continue;
      const property = Object.getOwnPropertyDescriptor(owner, name)!;
      intercept(property, property.get ? 'get' : 'value', (read, self, args) => {
        onReading(`${label}.${name}`);
        return Reflect.apply(read, self, args);
      });
      Reflect.defineProperty(owner, name, property);
    }
  };
  watch('performance', hooks.performance, ['timerify', 'eventLoopUtilization']);
  watch('perf_hooks', hooks, ['timerify', 'eventLoopUtilization', 'monitorEventLoopDelay']);
  watch('process', process, ['cpuUsage', 'threadCpuUsage', 'resourceUsage']);
  watch('event', Event.prototype, ['timeStamp']);
  watch('histogram', (module('internal/histogram').RecordableHistogram as { readonly prototype: object }).prototype, ['recordDelta']);
}
