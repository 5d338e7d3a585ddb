// With `--deep`, records which functions have allocated the objects that are alive, each time that the heap has reached a new size.
//
// V8 samples allocations, and forgets those that are collected. So a reading at the end would miss what has piled up and is gone by then.

import type { HeapProfiler } from 'node:inspector';
import { getHeapStatistics } from 'node:v8';
import { attempt } from '../../../model/attempt.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { FieldsOf } from '../../../model/facts/observations.ts';
import { guarded } from '../../base/guard.ts';
import { recordOwnWork } from '../../recording/ownWork.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { type SampledFunction, SampledFunctions } from './sampledFunctions.ts';
import { connectTo } from './v8Profiler.ts';

type Allocated = Omit<FieldsOf<'liveAllocation'>, 'bytes'> & { bytes: number };

const part = 'live allocations';
/** Each sample reads the stack, and the tracer itself allocates gigabytes. The smallest pile that is reported has about 30 samples. */
const samplingInterval = 2 ** 19;
/** A reading collects garbage, so the next one waits until the heap is larger by this factor. */
const growth = 1.25;
const firstReadingBytes = 32e6;
const maxFunctions = 3;

/** The function takes a reading if one is due. */
export const heapWatchOf: (tracer: Tracer) => () => void = shared((tracer) => {
  const { contract, recorder, stallDetector } = tracer;
  const call = contract.isDeep ? attempt(() => recorder.withoutRecording(() => connectTo('HeapProfiler'))) : undefined;
  if (call === undefined) return () => {};
  call('startSampling', { samplingInterval });
  const functions = new SampledFunctions(tracer);
  let dueBytes = firstReadingBytes;
  const read = (): void => {
    const bytes = getHeapStatistics().used_heap_size;
    if (bytes < dueBytes || recorder.isBusy) return;
    dueBytes = bytes * growth;
    const startNs = recorder.now();
    const largest = recorder.withoutRecording(() =>
      largestOf(call('getSamplingProfile') as HeapProfiler.GetSamplingProfileReturnType, functions),
    );
    for (const each of largest) recorder.observe('liveAllocation', 0, each);
    recordOwnWork(recorder, 'profile', startNs);
    stallDetector.exclude(recorder.now() - startNs);
  };
  return () => guarded(part, read);
});

export const liveAllocations: Feature = {
  name: part,
  level: 'watch',
  start: (tracer) => (tracer.contract.isDeep ? { afterActivity: heapWatchOf(tracer) } : undefined),
};

/** What Node.js allocates counts for the function that has called it, except while it loads a module. */
function largestOf({ profile }: HeapProfiler.GetSamplingProfileReturnType, functions: SampledFunctions): readonly Allocated[] {
  const sums = new Map<SampledFunction, Allocated>();
  const visit = (node: HeapProfiler.SamplingHeapProfileNode, caller?: SampledFunction, user?: SampledFunction): void => {
    const own = functions.of(node.callFrame);
    const isForeign = own.owner === 'tracer' || own.file.startsWith('node:internal/modules/');
    const payer = own.owner === 'user' || own.owner === 'package' ? own : isForeign ? undefined : caller;
    if (payer !== undefined) {
      const { name, file, line } = payer;
      entryOf(sums, payer, () => ({ bytes: 0, name, file, line, userFile: user?.file ?? '', userLine: user?.line ?? 0 })).bytes +=
        node.selfSize;
    }
    for (const child of node.children) visit(child, payer, own.owner === 'user' ? own : user);
  };
  visit(profile.head);
  return [...sums.values()].sort((a, b) => b.bytes - a.bytes).slice(0, maxFunctions);
}
