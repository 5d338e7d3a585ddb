// Defines user code: the top-level code of a thread, and everything with a source location outside of installed packages.

import type { SourceIndex, TaskIndex } from './trace/indexes.ts';
import type { Trace } from './trace/trace.ts';
import { codeOf, taskKinds } from './vocabulary.ts';

/** The name of the task of kind `root`, and of its lane. */
export const topLevelName = 'top-level code';

const rootKind = codeOf(taskKinds, 'root');
const ioKind = codeOf(taskKinds, 'io');

const packageFolder = /(?:^|[\\/])(?:node_modules|\.yarn)(?:[\\/]|$)/;

/** Whether a file or a folder, as a path or a URL, belongs to an installed package. The addon has the same test in `stacks.c`. */
export function isInPackage(path: string): boolean {
  return packageFolder.test(path);
}

export function isUserSource({ sources, strings }: Trace, source: SourceIndex): boolean {
  return source > 0 && !isInPackage(strings[sources.file[source]!]!);
}

export function isUserTask(trace: Trace, task: TaskIndex): boolean {
  return trace.tasks.kind[task] === rootKind || isUserCall(trace, task);
}

/** User code other than top-level code. */
export function isUserCall(trace: Trace, task: TaskIndex): boolean {
  return isUserSource(trace, trace.tasks.source[task]!);
}

/** Whether it is a call of the synchronous listener of a port, socket or server. Its parent is the callback of that handle. */
export function isListener({ tasks }: Trace, task: TaskIndex): boolean {
  return tasks.kind[task] === ioKind && tasks.source[task]! > 0;
}
