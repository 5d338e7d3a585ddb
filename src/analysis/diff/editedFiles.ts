// Tells in which files a line does not identify the same code in two runs.

import { loadedKeysOf } from '../../model/trace/fileKeys.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { withoutIds } from './identities.ts';

export const fileKeysOf: (trace: Trace) => ReadonlyMap<string, string | null> = oncePerTrace(loadedKeysOf);

const versionsOf = oncePerTrace((trace) => new Set(fileKeysOf(trace).values()));

const filesOf = oncePerTrace(
  (trace) => new Set(Array.from(new Set(trace.sources.file), (file) => pathInProject(trace, trace.strings[file]))),
);

/** Whether both runs have loaded the same text of a file of `own`. False if that is unknown. */
export function isUnchanged(own: Trace, other: Trace, file: string): boolean {
  const version = fileKeysOf(own).get(file);
  return Boolean(version) && versionsOf(other).has(version!);
}

/** The same in both runs. A file that only one run has may have been moved, or may have a temporary name. */
export function sharedPathOf(own: Trace, other: Trace, file: string): string {
  const path = pathInProject(own, file);
  return filesOf(own).has(path) && filesOf(other).has(path) ? path : withoutIds(baseName(path));
}

function pathInProject({ header }: Trace, file: string): string {
  return file.replace(header.cwd, '').replaceAll('\\', '/');
}
