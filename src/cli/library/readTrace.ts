// Gives a trace the methods of the library, on top of what the exports and `check` use.

import { inspect } from 'node:util';
import { happensBefore, indexClocks } from '../../analysis/clocks/clocks.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { isLive } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { eventLines, messageLines, taskLines } from '../../interchange/ndjson.ts';
import { NdjsonText } from '../../interchange/ndjsonText.ts';
import { nodeLines } from '../../interchange/nodeLines.ts';
import { TraceIndex } from '../../layout/traceIndex.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { replay } from '../../replay/replay.ts';
import { wholeScope } from '../../viewmodel/statistics/scope.ts';
import { exportedStep } from '../../viewmodel/swimLanes/exportedStep.ts';
import { laneContentOf } from '../../viewmodel/swimLanes/swimLaneRows.ts';
import { type CheckReport, createCheckReport, reportFindings } from '../check/checkReport.ts';
import { findFlows, reportFlow } from '../flows/flowReport.ts';
import type * as api from './api.ts';
import { LibraryError } from './libraryError.ts';

type Lines = (trace: Trace, text: NdjsonText) => Iterable<string>;

const threadsById = oncePerTrace(({ threads }) => new Map(threads.map((thread) => [`l${thread.lane}`, thread])));

/** Reads the whole file, which may then be deleted. Unlike `loadTrace`, it leaves the flags of V8 alone. */
export function readTrace(path: string, run: RecordedRun = readRecordedRun(path)): api.Trace {
  const records = countRecords(run);
  if (records > maxLoadedRecords)
    throw new LibraryError(
      'TRACE_TOO_LONG',
      `${path}: expected at most ${maxLoadedRecords} records, found ${records}; record a shorter run`,
    );
  const trace = replay(run.manifest, run.threads, { live: isLive(path, run.manifest) });
  let checked: CheckReport | undefined;
  const check = (): CheckReport => (checked ??= createCheckReport(trace, run.damage, { isBrief: true }));
  return {
    // In Jest, `structuredClone` returns objects of another realm, which `assert.deepEqual` tells from those of the test.
    findings: () => JSON.parse(JSON.stringify([...reportFindings(trace).values()])),
    verdict: () => check().verdict,
    missing: () => [...check().missing],
    tasks: () => rowsOf(trace, 'task', taskLines),
    events: () => rowsOf(trace, 'event', eventLines),
    messages: () => rowsOf(trace, 'message', messageLines, nodeLines),
    steps: () => stepsOf(trace),
    flows: (match) => findFlows(trace, checkMatch(match)).map((span) => reportFlow(trace, span)),
    happensBefore: (a, b) => happensBefore(indexClocks(trace), eventOf(trace, a), eventOf(trace, b)),
  };
}

function* rowsOf<Row>(trace: Trace, type: string, ...parts: readonly Lines[]): Generator<Row, undefined> {
  const text = new NdjsonText(trace);
  for (const lines of parts)
    for (const line of lines(trace, text)) {
      const row: Row & { readonly type: string } = JSON.parse(line);
      if (row.type === type) yield row;
    }
}

function* stepsOf(trace: Trace): Generator<api.Step, undefined> {
  const index = new TraceIndex(trace);
  for (const step of laneContentOf(index, wholeScope(trace), Infinity).steps) yield exportedStep(index, step);
}

function checkMatch(match: unknown): string | undefined {
  if (match === undefined || typeof match === 'string') return match;
  throw new LibraryError('INVALID_ARGUMENT', `flows: expected a string, found ${inspect(match, { depth: -1 })}`);
}

function eventOf(trace: Trace, id: unknown): EventIndex {
  const [, lane = '', sequence] = (typeof id === 'string' && /^(l\d+):([1-9]\d*)$/.exec(id)) || [];
  const thread = threadsById(trace).get(lane);
  if (thread !== undefined && Number(sequence) <= thread.eventCount) return eventAt(thread, Number(sequence));
  throw new LibraryError(
    'INVALID_ARGUMENT',
    `happensBefore: expected the id of an event of this trace, found ${inspect(id, { depth: -1 })}`,
  );
}
