// The steps of a critical path, named after the code that users know.

import type { SourceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../model/indexes.ts';
import { type SourceLocation, sourceLocation } from '../model/sourceLocation.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { codeOf, taskCodesOf, taskKinds } from '../model/vocabulary.ts';
import { threadName } from './threadName.ts';

export interface PathStep {
  /** `started`: until the code of a new process or thread ran. `ready`: the task could run, but its thread was busy. */
  readonly what: 'ran' | 'waited' | 'started' | 'message' | 'ready';
  /** The function, thread or message. */
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly ns: Nanoseconds;
}

/** A wait in user code that the steps after a position ended, and the one that its task ended in turn. */
export interface EndedWait {
  readonly wait: WaitIndex;
  readonly outer: EndedWait | null;
}

const functionCodes = taskCodesOf('function');
const rootKind = codeOf(taskKinds, 'root');

export class PathSteps {
  /** Latest first. */
  readonly list: PathStep[] = [];
  readonly #trace: Trace;

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  /** Callbacks without a source location are named after the wait in user code that they ended. Other code without one is named after its thread. */
  add(what: PathStep['what'], task: TaskIndex, source: SourceIndex, ended: EndedWait | null, ns: Nanoseconds): void {
    const { tasks, waits, strings } = this.#trace;
    const isFunction = functionCodes.has(tasks.kind[task]);
    const userWait = source !== 0 || isFunction ? -1 : (ended?.wait ?? -1);
    const isOtherThread = !isFunction && (userWait < 0 || tasks.thread[waits.task[userWait]] !== tasks.thread[task]);
    if (what === 'ran' && source === 0 && (isOtherThread || tasks.kind[task] === rootKind))
      this.addNamed(what, threadTitle(this.#trace, tasks.thread[task]), 0, ns);
    else if (userWait >= 0) this.addNamed(what, strings[tasks.name[waits.task[userWait]]], waits.source[userWait], ns);
    else this.addNamed(what, strings[tasks.name[task]], source, ns);
  }

  addNamed(what: PathStep['what'], name: string, source: SourceIndex, ns: Nanoseconds): void {
    if (ns > 0) this.list.push({ what, name, location: sourceLocation(this.#trace, source), ns });
  }
}

/** A main thread is named after its process. */
export function threadTitle(trace: Trace, thread: ThreadIndex): string {
  const { lane, threadId } = trace.threads[thread];
  const process = trace.lanes[trace.lanes[lane].parent];
  return threadId === 0 && process !== undefined ? process.name : threadName(trace, thread);
}
