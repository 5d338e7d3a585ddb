// Identifies a step by its ancestry and not by its time: "the second resume at this await, in the first call of save by this test".

import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isListener } from '../../model/userCode.ts';
import { createTestFinder } from '../tests.ts';
import type { Action } from './actions.ts';
import type { ThreadIdentity } from './identifyThreads.ts';
import type { Identities } from './identities.ts';
import type { Run, RunStep } from './step.ts';

/** Both functions must be called in the order of each thread's events. */
export interface StepKeys {
  addTask(task: TaskIndex): void;
  addStep(action: Action, task: TaskIndex, thread: ThreadIndex, atNs: Nanoseconds): Pick<RunStep, 'key' | 'label'>;
}

export function createStepKeys({ trace, sites }: Run, identities: Identities, threads: readonly ThreadIdentity[]): StepKeys {
  const { tasks, spans, strings } = trace;
  const next = identities.createCounter();
  const findTest = createTestFinder(trace);
  /** By task: its key if it is user code other than a listener; otherwise that of the message that it handles, or 0. */
  const owners = new Uint32Array(tasks.count);

  /** Owns the code that libraries call, because their own tasks differ from run to run. */
  function scopeOf(thread: ThreadIndex, atNs: Nanoseconds): number {
    const test = findTest(thread, atNs);
    return test < 0 ? threads[thread].key : identities.of('test', identities.stableText(strings[spans.name[test]]));
  }

  return {
    addTask(task) {
      // The number of calls of a listener depends on how a stream was split.
      if (tasks.source[task] === 0 || isListener(trace, task)) return;
      const owner = owners[tasks.parent[task]] || scopeOf(tasks.thread[task], tasks.createdNs.at(task));
      owners[task] = next(owner, identities.of('task', sites[tasks.source[task]]));
    },
    addStep({ kind, name, source, sender }, task, thread, atNs) {
      const isReceive = kind === 'request' || kind === 'response' || kind === 'message';
      const label = identities.of(kind, sender ?? (isReceive || kind === 'output' ? identities.stableText(name) : sites[source]));
      const key = next(isReceive ? scopeOf(thread, atNs) : owners[task] || threads[thread].key, label);
      if (isReceive && (tasks.source[task] === 0 || isListener(trace, task))) owners[task] = key;
      return { key, label };
    },
  };
}
