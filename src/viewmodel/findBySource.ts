// Finds the tasks and waits at a source location, to navigate from a line in an editor to the timeline.

import type { Trace } from '../model/trace/trace.ts';
import type { Selection, SourceMatches, SourceRange } from '../protocol/timelineSource.ts';
import { BoundedHeap } from './search/boundedHeap.ts';

/** Returns the tasks and waits on the line; if there are none, the tasks of the function that contains it. O(sources + tasks + waits). */
export function findBySource(trace: Trace, { files, line, body }: SourceRange, limit: number): SourceMatches {
  const file = filesNamed(trace, files);
  const found = new BoundedHeap<Selection>(limit);
  const onLine = sourcesIn(trace, file, line, line);
  offerTasks(trace, onLine, found);
  offerWaits(trace, onLine, found);
  const isInBody = found.total === 0 && body !== null;
  if (isInBody) offerTasks(trace, sourcesIn(trace, file, body.firstLine, body.lastLine), found);
  return { scope: isInBody ? 'body' : 'line', total: found.total, selections: found.take() };
}

/** By string: 1 if the string is one of the file's names. */
function filesNamed({ strings, sources }: Trace, names: readonly string[]): Uint8Array {
  const wanted = new Set(names.map(normalizePath));
  const named = new Uint8Array(strings.length);
  for (let source = 0; source < sources.count; source++) {
    const file = sources.file[source];
    if (file !== sources.file[source - 1] && wanted.has(normalizePath(strings[file]))) named[file] = 1;
  }
  return named;
}

/** Normalizes a path or file URL for comparison: forward slashes, lower-case Windows drive. */
function normalizePath(file: string): string {
  const path = file.startsWith('file:') ? pathOfUrl(file) : file;
  return path.replaceAll('\\', '/').replace(/^\/?([A-Za-z]):\//, (_, drive: string) => `${drive.toLowerCase()}:/`);
}

function pathOfUrl(url: string): string {
  try {
    return decodeURIComponent(url.replace(/^file:\/\//, '').replace(/[?#].*$/, ''));
  } catch {
    return url;
  }
}

/** By source: 1 if it is in the file, between these lines. */
function sourcesIn({ sources }: Trace, file: Uint8Array, firstLine: number, lastLine: number): Uint8Array {
  const inside = new Uint8Array(sources.count);
  for (let source = 1; source < sources.count; source++) {
    const line = sources.line[source];
    if (file[sources.file[source]] === 1 && line >= firstLine && line <= lastLine) inside[source] = 1;
  }
  return inside;
}

function offerTasks(trace: Trace, inside: Uint8Array, found: BoundedHeap<Selection>): void {
  const { tasks } = trace;
  if (!inside.includes(1)) return;
  for (let task = 0; task < tasks.count; task++)
    if (inside[tasks.source[task]] === 1) found.offer(trace.tasks.createdNs.at(task), () => ({ kind: 'task', index: task }));
}

function offerWaits({ waits, tasks }: Trace, inside: Uint8Array, found: BoundedHeap<Selection>): void {
  if (!inside.includes(1)) return;
  for (let wait = 0; wait < waits.count; wait++) {
    const source = waits.source[wait];
    // Callbacks have the same location as their initial wait. The task itself is already a match.
    if (inside[source] === 1 && source !== tasks.source[waits.task[wait]])
      found.offer(waits.startNs.at(wait), () => ({ kind: 'wait', index: wait }));
  }
}
