// Defines user code: the top-level code of a thread, and everything with a source location outside of installed packages.
// The files below a path of `--include` belong to no package.

import { attempt } from './attempt.ts';
import { functionCodes } from './codes.ts';
import type { SourceIndex, TaskIndex } from './trace/indexes.ts';
import type { Trace } from './trace/trace.ts';
import { codeOf, taskKinds } from './vocabulary.ts';

/** The name of the task of kind `root`, and of its lane. */
export const topLevelName = 'top-level code';

const rootKind = codeOf(taskKinds, 'root');
const ioKind = codeOf(taskKinds, 'io');

const packageFolder = /(?:^|[\\/])(?:node_modules|\.yarn|\.pnp\.(?:cjs|loader\.mjs))(?:[\\/]|$)/;

/** Each test of a file in a package compares it with all paths of `--include`. */
export const maxIncludedPaths = 64;

let includedInThread: readonly string[] = [];

/** Sets the default of {@link isInPackage}, in a thread that serves a single run. A reader passes the paths of its trace instead. */
export function includeInUserCode(paths: readonly string[]): void {
  includedInThread = paths;
}

/**
 * Whether a file or a folder, as a path or a URL, belongs to an installed package. The addon has the same test in `stacks.c`.
 * @param included - the absolute paths of `--include`
 */
export function isInPackage(path: string, included: readonly string[] = includedInThread): boolean {
  if (!isInPackageFolder(path)) return false;
  for (let at = 0; at < included.length; at++) if (comparable(path).startsWith(comparable(included[at]!))) return false;
  return true;
}

/** Ignores `--include`, as Node.js does when it refuses to strip the types of such a file. */
export function isInPackageFolder(path: string): boolean {
  return packageFolder.test(path);
}

/** `c:/app/lib/` for `C:\app\lib` and for `file:///C:/app/lib`. */
function comparable(name: string): string {
  const ofUrl = name.startsWith('file://') ? attempt(() => decodeURIComponent(name.slice(name[7] === '/' ? 7 : 5))) : undefined;
  const slashed = (ofUrl ?? name).replaceAll('\\', '/');
  const path = slashed[2] === ':' ? slashed.slice(1) : slashed;
  return (path[1] === ':' ? path.toLowerCase() : path) + (path.endsWith('/') ? '' : '/');
}

export function isUserSource({ header, sources, strings }: Trace, source: SourceIndex): boolean {
  return source > 0 && !isInPackage(strings[sources.file[source]!]!, header.includedPaths);
}

/** With `--deep`, the code of packages has sources too. */
export function isDeepSource(trace: Trace, source: SourceIndex): boolean {
  return trace.header.isDeep === true && source > 0 && !isUserSource(trace, source);
}

/** Whether the task is a call that a run without `--deep` has too. */
export function isPlainCall(trace: Trace, task: TaskIndex): boolean {
  return functionCodes.has(trace.tasks.kind[task]!) && !isDeepSource(trace, trace.tasks.source[task]!);
}

export function isUserTask(trace: Trace, task: TaskIndex): boolean {
  return trace.tasks.kind[task] === rootKind || isUserCall(trace, task);
}

/** User code other than top-level code. */
export function isUserCall(trace: Trace, task: TaskIndex): boolean {
  return isUserSource(trace, trace.tasks.source[task]!);
}

/** Whether it is a call of the synchronous listener of a port, socket, channel or server. Its parent is the callback that has called it. */
export function isListener({ tasks }: Trace, task: TaskIndex): boolean {
  return tasks.kind[task] === ioKind && tasks.source[task]! > 0;
}
