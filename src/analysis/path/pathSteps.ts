// The steps of a critical path, named after the code that users know.

import { functionCodes } from '../../model/codes.ts';
import type { SourceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserSource } from '../../model/userCode.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { namesPause } from '../../model/words.ts';
import { threadName } from '../threadNames.ts';
import { namingTaskOf } from './busyCode.ts';
import { waiterOf } from './waiters.ts';

/**
 * `started`: until the code of a new process or thread ran. `ready`: the task could run, but its thread slept or ran code without records.
 * `loaded`: a package or an ES module, with its top-level code if it is CommonJS. `tracer`: work that the program would not have done alone.
 * `stopped`: the process, by a signal.
 */
export const stepKinds = ['ran', 'waited', 'started', 'message', 'ready', 'loaded', 'tracer', 'stopped'] as const;
export const rowKinds = ['slice', 'wait', 'event'] as const;

export interface PathStep {
  readonly what: (typeof stepKinds)[number];
  /** The function, thread, message, package or file. For the tracer, what it did. */
  readonly name: string;
  readonly location: SourceLocation | null;
  /** For a message, the receiver. */
  readonly thread: ThreadIndex;
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
  /** The slice that ran, the wait, or the receive, accept, join or spawn. Null if the trace has no row for this time. */
  readonly row: { readonly kind: (typeof rowKinds)[number]; readonly index: number } | null;
  readonly chain: WaitChain | null;
  /** Set for a wait whose cause is unknown. The path continues with the code that ran last before it, which may be unrelated. */
  readonly isGuess?: boolean;
  /** The loop in which the step lies, if it is unknown what has ended that loop. The run may have waited for other work instead. */
  readonly unknownLoop?: SourceLocation;
  /** Set for code that ran while the next result of the path was waiting for its thread. */
  readonly isAhead?: boolean;
}

/** The waits in user code that could not end before a step, from the innermost to the outermost. */
export interface WaitChain {
  readonly wait: WaitIndex;
  readonly outer: WaitChain | null;
}

export interface StepLabel {
  readonly name: string;
  readonly source: SourceIndex;
}

/** Adds an inner wait, unless its line says nothing about the program: in Node.js, in a library, or in a function like `sleep`. */
export function extendChain(trace: Trace, outer: WaitChain | null, wait: WaitIndex): WaitChain | null {
  const { waits, tasks, strings } = trace;
  if (wait < 0 || !isUserSource(trace, waits.source[wait])) return outer;
  const task = waits.task[wait];
  if (!functionCodes.has(tasks.kind[task]) && taskKinds[tasks.kind[task]] !== 'promise') return outer;
  const isPause = (): boolean => trace.sources.facts[waits.source[wait]].role === 'pause' || namesPause(strings[tasks.name[task]]);
  return outer !== null && isPause() ? outer : { wait, outer };
}

/** A wait of a timer or another callback is named after the wait in user code that it ended. */
export function labelOfWait(trace: Trace, task: TaskIndex, chain: WaitChain | null): StepLabel {
  const { tasks, strings } = trace;
  return chain !== null && (tasks.source[task] === 0 || isOnThreadOf(trace, task, chain))
    ? waiterOf(trace, chain.wait)
    : { name: strings[tasks.name[task]], source: tasks.source[task] };
}

/** Code without a source location is named after the wait in user code that it ended, the function that started it, or its thread. */
export function labelOfCode(trace: Trace, running: TaskIndex, chain: WaitChain | null): StepLabel {
  const { tasks, strings } = trace;
  const task = chain === null ? namingTaskOf(trace, running) : running;
  if (tasks.source[task] !== 0) return { name: strings[tasks.name[task]], source: tasks.source[task] };
  if (chain !== null && !functionCodes.has(tasks.kind[task]) && isOnThreadOf(trace, task, chain)) return labelOfWait(trace, task, chain);
  return { name: threadName(trace, tasks.thread[task]), source: 0 };
}

function isOnThreadOf({ tasks, waits }: Trace, task: TaskIndex, { wait }: WaitChain): boolean {
  return tasks.thread[waits.task[wait]] === tasks.thread[task];
}
