// Answers the requests of Debug This Recording.

import { observationsOf } from '../../analysis/observations.ts';
import { spotsByFile } from '../../analysis/stepping/breakpoints.ts';
import { type Moment, momentAt } from '../../analysis/stepping/moment.ts';
import { recordsOf } from '../../analysis/stepping/objectRecords.ts';
import { positionOfThread } from '../../analysis/stepping/positions.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { scopeIndexOf } from '../../analysis/values/scopeIndex.ts';
import { type ValueLog, valueLogOf } from '../../analysis/values/valueLog.ts';
import { writersOf } from '../../analysis/values/writers.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { loadedKeysOf } from '../../model/trace/fileKeys.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { RecordingStart } from '../../protocol/recordingStart.ts';
import type { Selection } from '../../protocol/selection.ts';
import type { RecordedFiles, Recording, RecordingCursor, SteppingSource } from '../../protocol/steppingSource.ts';
import { bookmarkOf } from '../bookmarks.ts';
import type { OpenTrace } from '../openTrace.ts';
import { describeStack } from './describeStack.ts';
import { describeMembers, describePath, describeScopes } from './describeVariables.ts';
import { startOf } from './startOf.ts';
import { checkBreakpoint, move, stopAt } from './stops.ts';

export function createSteppingSource(current: () => OpenTrace): SteppingSource {
  const logWith = (...rows: readonly ValueIndex[]): ValueLog => {
    const log = valueLogOf(current().index.trace);
    if (log === null || rows.some((row) => row >= log.rows.count || log.shapeOf(row) === 'missed'))
      throw new RangeError('The trace has no such value.');
    return log;
  };
  /** In the thread of `row`. */
  const momentOf = (at: ValueIndex, row: ValueIndex): Moment => {
    const log = logWith(at, row);
    return momentAt(log, positionOfThread(log, log.threadOf(row), at));
  };
  return {
    recordedFiles: async () => filesOf(current().index.trace),
    startStepping: async (start) => openRecording(current().index, start),
    stepFrom: async (at, thread, motion, breakpoints) => move(logWith(at), at, thread, motion, breakpoints),
    checkBreakpoint: async (breakpoint) => checkBreakpoint(logWith(), breakpoint),
    recordedStack: async (at, thread) => describeStack(logWith(at), at, thread),
    recordedScopes: async (at, frame) => describeScopes(momentOf(at, frame), frame),
    recordedMembers: async (at, object) => describeMembers(momentOf(at, object.row), object),
    recordedValue: async (at, frame, expression) => describePath(momentOf(at, frame), frame, expression),
    cursorAt: async (at) => cursorAt(logWith(at), at),
  };
}

function filesOf(trace: Trace): RecordedFiles {
  const keys = new Map([...loadedKeysOf(trace), ...(valueLogOf(trace)?.recorded.files ?? [])]);
  const withSites = Array.from(new Set(trace.sources.file), (file) => trace.strings[file]);
  // A module without asynchronous code has no sites.
  const modules = observationsOf(trace, 'moduleRead').map(({ path }) => path);
  const paths = new Set([...withSites, ...keys.keys(), ...modules]);
  return { cwd: trace.header.cwd, files: Array.from(paths, (path) => ({ path, key: keys.get(path) ?? null })) };
}

function openRecording(index: TraceIndex, start: RecordingStart): Recording | null {
  const { trace } = index;
  const log = valueLogOf(trace);
  const row = log === null ? -1 : startOf(index, log, start);
  if (log === null || row < 0) return null;
  buildIndexes(log);
  return {
    stop: stopAt(log, row),
    threads: trace.threads.flatMap((_, at) => (log.rowsOfThread(at).length === 0 ? [] : { index: at, name: threadName(trace, at) })),
    cwd: trace.header.cwd,
    files: Array.from(spotsByFile(log).keys(), (path) => ({ path, key: log.recorded.files.get(path) ?? null })),
  };
}

/** An object or a scope with fewer rows is read in a few milliseconds. */
const manyRows = 2000;

/** Otherwise, the first step that needs one would wait for it. O(values). */
function buildIndexes(log: ValueLog): void {
  const [{ rows, recorded }, scopes] = [log, scopeIndexOf(log)];
  const counts = new Int32Array(recorded.ownerCount);
  writersOf(log);
  log.rowsOfSpot(0);
  log.rowsOfObject(0);
  for (let row = 0; row < rows.count; row++) {
    const [object, scope] = [log.objectOf(row), rows.scope[row]];
    if (object !== 0 && ++counts[object] === manyRows) recordsOf(log, object);
    if (scope !== 0 && ++counts[scope] === manyRows) scopes.variablesOf(scope);
  }
}

function cursorAt({ rows, trace }: ValueLog, row: ValueIndex): RecordingCursor {
  const item: Selection = rows.slice[row] < 0 ? { kind: 'task', index: rows.task[row] } : { kind: 'slice', index: rows.slice[row] };
  return { timeNs: rows.timeNs.at(row), bookmark: bookmarkOf(trace, item) };
}
