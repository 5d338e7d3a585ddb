// Finds the methods with which the user has implemented a stream, and the times at which they ran.

import { entryOf } from '../../model/entryOf.ts';
import { maxMeasuredPerSecond } from '../../model/kinds/timeKinds.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { streamMethodName } from '../path/streamTurns.ts';
import type { Thing } from '../things/thing.ts';
import { stretchesOf } from './stretches.ts';

export interface StageMethods {
  /** `parse` for `parse.transform`. Undefined if the names of the methods don't have it. */
  readonly owner: string | undefined;
  /** Without the calls of the next stages within them. */
  readonly running: readonly TimeRange[];
  readonly startsNs: readonly number[];
  /** Set if some calls have no records, or several streams share the methods. */
  readonly isIncomplete: boolean;
}

interface Method {
  readonly owner: string | undefined;
  readonly location: SourceLocation;
  readonly running: TimeRange[];
  /** The starts of its calls. */
  readonly startsNs: number[];
}

const baseClass = /^(?:Readable|Writable|Transform|Duplex)$/;

/** The function returns undefined for a stream without such methods. `streams`: all of the thread. O(slices). */
export function findStageMethods(
  trace: Trace,
  thread: ThreadIndex,
  streams: readonly Thing[],
): (stream: Thing) => StageMethods | undefined {
  const methods = methodsIn(trace, thread).map((method) => ({ ...method, streams: streamsOf(method, streams) }));
  return (stream) => {
    const own = methods.filter((method) => method.streams.includes(stream));
    if (own.length === 0) return undefined;
    const isShared = own.some((method) => method.streams.length > 1);
    return {
      owner: own[0].owner,
      running: isShared ? [] : own.flatMap(({ running }) => running).sort((a, b) => a.fromNs - b.fromNs),
      startsNs: isShared ? [] : own.flatMap(({ startsNs }) => startsNs).sort((a, b) => a - b),
      isIncomplete: isShared || own.some(hasMetBudget),
    };
  };
}

function methodsIn(trace: Trace, thread: ThreadIndex): readonly Method[] {
  const { slice, fromNs, toNs, firstRow } = stretchesOf(trace);
  const bySource = new Map<SourceIndex, Method | null>();
  for (let row = firstRow[thread]; row < firstRow[thread + 1]; row++) {
    const task = trace.slices.task[slice[row]];
    const source = trace.tasks.source[task];
    const method = entryOf(bySource, source, () => methodAt(trace, source));
    method?.running.push({ fromNs: fromNs[row], toNs: toNs[row] });
    if (method !== null && fromNs[row] === trace.tasks.createdNs.at(task)) method.startsNs.push(fromNs[row]);
  }
  return [...bySource.values()].filter((method) => method !== null);
}

function methodAt(trace: Trace, source: SourceIndex): Method | null {
  const match = isUserSource(trace, source) ? streamMethodName.exec(nameOfSource(trace, source)) : null;
  return match && { owner: match[1], location: sourceLocation(trace, source)!, running: [], startsNs: [] };
}

/** A method is one of a subclass, or else an option of the last constructor call before it. */
function streamsOf({ owner, location }: Method, streams: readonly Thing[]): readonly Thing[] {
  const instances = streams.filter(({ name }) => name === owner && !baseClass.test(name));
  if (instances.length > 0) return instances;
  const earlier = streams.filter((stream) => stream.location?.file === location.file && stream.location.line <= location.line);
  const lastLine = earlier.reduce((last, stream) => Math.max(last, stream.location!.line), 0);
  return earlier.filter((stream) => stream.location!.line === lastLine && baseClass.test(stream.name));
}

function hasMetBudget({ startsNs }: Method): boolean {
  return startsNs.some((startNs, at) => startsNs[at + maxMeasuredPerSecond - 1] - startNs <= 1e9);
}
