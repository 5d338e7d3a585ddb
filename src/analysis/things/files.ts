// Builds the files of a run as things, and finds the uses of one file that have certainly overlapped.
//
// A call that fails to open a file has no close, so a start without an end proves nothing. But two ends in a row do:
//
//     open a, open b, close, close      both had the file open
//     open a, open b, close, open c     a may have failed

import { markCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { opensFile } from '../../model/kinds/thingKinds.ts';
import { machineOf } from '../../model/trace/runs.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { nearestUserCode } from '../blocks/nearestUserCode.ts';
import { threadHas } from '../coverage.ts';
import { eventsOfKind } from '../eventsOfKind.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type HistoryEntry, stepOf, type Thing } from './thing.ts';

/** The detail of a step `open` is its `FileMode`. That of a `close` is `read` or `write`. O(observations + events) once per trace. */
export const filesOf: (trace: Trace) => readonly Thing[] = oncePerTrace((trace) => {
  const { events, tasks, strings } = trace;
  const keyOf = (thread: number, path: string): string => `${machineOf(trace, thread)} ${path}`;
  const files = new Map<string, { readonly path: string; readonly steps: HistoryEntry[] }>();
  for (const { path, mode, timeNs, task, source, packageSource } of observationsOf(trace, 'fileOpened')) {
    const { steps } = entryOf(files, keyOf(tasks.thread[task], path), () => ({ path, steps: [] }));
    steps.push({ step: 'open', timeNs, task, source, packageSource, amount: 0, detail: mode });
  }
  for (const event of files.size > 0 ? eventsOfKind(trace, 'mark') : []) {
    const mark = events.detail[event];
    if (mark !== markCode['fs.read'] && mark !== markCode['fs.write']) continue;
    const close = stepOf('close', events.timeNs.at(event), events.task[event], 0, mark === markCode['fs.read'] ? 'read' : 'write');
    files.get(keyOf(threadOfEvent(trace, event), strings[events.name[event]]))?.steps.push(close);
  }
  return Array.from(files.values(), ({ path, steps }): Thing => {
    const first = steps.sort((a, b) => a.timeNs - b.timeNs).find(({ step }) => step === 'open')!;
    const { task, timeNs } = first;
    return {
      kind: 'file',
      thread: tasks.thread[task],
      name: path,
      detail: '',
      location: lineOfStep(trace, first),
      caller: 0,
      task,
      createdNs: timeNs,
      steps,
    };
  });
});

/** Beyond the budget for stacks, a step has only its task. */
export function lineOfStep(trace: Trace, { source, task, timeNs }: HistoryEntry): Thing['location'] {
  return source !== 0 || task < 0 ? sourceLocation(trace, source) : nearestUserCode(trace, task, timeNs).location;
}

export interface Overlap {
  readonly file: Thing;
  /** Whether both have truncated and written the file. Otherwise one has read it. */
  readonly isWrite: boolean;
  /** The last two openings of these kinds before the first close. */
  readonly opens: readonly [HistoryEntry, HistoryEntry];
}

/** In the order of time for each file. Appending and renaming are atomic, so they are in no overlap. */
export const overlapsOf: (trace: Trace) => readonly Overlap[] = oncePerTrace((trace) =>
  filesOf(trace).flatMap((file) => {
    if (!file.steps.every(({ task }) => task < 0 || threadHas(trace, trace.tasks.thread[task], 'all records'))) return [];
    // A close does not say which of several ways to write it ends.
    const steps = file.steps.filter(({ detail }) => opensFile(detail));
    if (steps.some(({ step, detail }) => step === 'open' && detail !== 'read' && detail !== 'replace')) return [];
    const found: Overlap[] = [];
    const opens = { read: [] as HistoryEntry[], write: [] as HistoryEntry[] };
    let closed: HistoryEntry[] = [];
    for (const step of steps) {
      if (step.step === 'open') {
        opens[step.detail === 'read' ? 'read' : 'write'].push(step);
        closed = [];
        continue;
      }
      const other = closed.find(({ detail }) => detail === 'write') ?? (step.detail === 'write' ? closed.at(-1) : undefined);
      const isWrite = step.detail === 'write' && other?.detail === 'write';
      const [first, second] = isWrite ? opens.write.slice(-2) : [opens.write.at(-1), opens.read.at(-1)];
      if (other !== undefined && first !== undefined && second !== undefined) found.push({ file, isWrite, opens: [first, second] });
      closed = step.detail === 'write' ? [step] : [...closed.slice(0, 1), step];
    }
    return found;
  }),
);
