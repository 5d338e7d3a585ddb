// Builds the things that the tracer follows: streams, listeners, child processes, and the handles that keep a thread running.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isDeepSource } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { sourceBehind } from './sourceBehind.ts';
import { type HistoryEntry, isState, stepOf, type Thing } from './thing.ts';

type Draft = { -readonly [Key in keyof Thing as Exclude<Key, 'emitted'>]: Thing[Key] } & { steps: HistoryEntry[]; emitted?: Thing[] };

/** O(observations) once per trace. A thing whose first record is missing is left out. */
export const recordedThingsOf: (trace: Trace) => readonly Thing[] = oncePerTrace((trace) =>
  [...byThread(trace, observationsOf(trace, 'thing', 'thingStep', 'thingEmitted'))].flatMap(([thread, rows]) => {
    const things = new Map<number, Draft>();
    for (const row of rows) {
      const { task, timeNs, source } = row;
      if (row.kind === 'thing') {
        const fields = {
          kind: row.thingKind,
          name: row.name,
          detail: row.event,
          caller: row.callerSource,
          createdNs: row.createdNs || timeNs,
        };
        things.set(row.thing, { ...fields, id: row.thing, thread, task, location: sourceLocation(trace, source), steps: [] });
      } else if (row.kind === 'thingStep') {
        const { step, amount, detail, packageSource } = row;
        things.get(row.thing)?.steps.push({ step, timeNs, task: isState(step) ? -1 : task, source, amount, detail, packageSource });
      } else {
        const [emitter, passed] = [things.get(row.emitter), things.get(row.thing)];
        if (emitter === undefined || passed === undefined) continue;
        emitter.emitted ??= [];
        emitter.emitted.push(passed);
      }
    }
    return Array.from(things.values(), (thing) =>
      thing.location === null ? Object.assign(thing, { location: lineBehind(trace, thing), isMadeByLibrary: true }) : thing,
    );
  }),
);

/** For a thing that a library has made later: the user's first line that has got or used it, or else the call behind it. */
function lineBehind(trace: Trace, { steps, task, createdNs }: Thing): SourceLocation | null {
  const used = steps.find(({ source }) => source !== 0)?.source;
  return sourceLocation(trace, used ?? sourceBehind(trace, task, createdNs));
}

/** By thread. Each is the group of the handles of one kind from one line, and has the states `open` and `idle`. */
export const handleThingsOf: (trace: Trace) => ReadonlyMap<number, readonly Thing[]> = oncePerTrace((trace) => {
  const rows = byThread(trace, observationsOf(trace, 'handleCreated', 'handlesOpen', 'handlesReleased'));
  return new Map(
    Array.from(rows, ([thread, own]) => [
      thread,
      [...Map.groupBy(own, ({ group }) => group).values()].flatMap((each) => groupOf(trace, each)),
    ]),
  );
});

function groupOf(trace: Trace, rows: readonly Observation<'handleCreated' | 'handlesOpen' | 'handlesReleased'>[]): readonly Thing[] {
  const opens = rows.filter((row) => row.kind === 'handlesOpen');
  const opened = opens.findLast(({ isCaller }) => !isCaller);
  if (opened === undefined) return [];
  const created = rows.find(({ kind }) => kind === 'handleCreated');
  const behind = created === undefined ? 0 : sourceBehind(trace, created.task, created.timeNs);
  const call = created !== undefined && opened.handle === 'watcher' ? watchCallBehind(trace, created.task) : 0;
  const changes = rows.filter((row) => (row.kind === 'handlesOpen' ? !row.isCaller : row !== created));
  const { packageSource } = opened;
  const thing: Thing = {
    kind: 'handles',
    thread: trace.tasks.thread[opened.task],
    name: opened.handle,
    detail: opened.remotePort,
    location: sourceLocation(trace, call || behind || opened.source),
    // The package that the line behind a handle calls can be any other one, such as a framework.
    packageName: opened.openingPackage || trace.sources.facts[call || opened.source]?.calledPackage,
    caller: opens.findLast(({ isCaller }) => isCaller)?.source ?? 0,
    task: rows[0].task,
    createdNs: rows[0].timeNs,
    steps: changes.map(({ kind, timeNs }) => ({ ...stepOf(kind === 'handlesOpen' ? 'open' : 'idle', timeNs), packageSource })),
  };
  return [thing];
}

const callsByTask = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'watchRequested'), (row) => row.task));

/**
 * Finds the call of `watch` in user code for which a library has created a file watcher.
 * The call that started the work that led to `task`; 0 if there is none.
 */
function watchCallBehind(trace: Trace, task: TaskIndex): SourceIndex {
  const { parent, createdNs } = trace.tasks;
  const callBefore = (child: TaskIndex): SourceIndex =>
    parent[child] < 0 ? 0 : nextCallInSlice(trace, parent[child], createdNs.at(child));
  const child = findAncestor(trace, task, (at) => callBefore(at) !== 0);
  return child < 0 ? 0 : callBefore(child);
}

function nextCallInSlice(trace: Trace, task: TaskIndex, fromNs: Nanoseconds): SourceIndex {
  const calls = (callsByTask(trace).get(task) ?? []).filter(({ source }) => !isDeepSource(trace, source));
  const call = calls[countBefore(calls.length, (at) => calls[at].timeNs < fromNs)];
  if (call === undefined) return 0;
  const waits = waitsOf(trace, task);
  const resumesUntil = (ns: Nanoseconds): number => countBefore(waits.length, (at) => trace.waits.endNs.at(waits[at]) <= ns);
  return resumesUntil(fromNs) === resumesUntil(call.timeNs) ? call.source : 0;
}
