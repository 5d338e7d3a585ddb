// Finds a row again in another replay of the same run. Indexes can't do this: they depend on the order in which threads were replayed.

import type { Column, SourceIndex, TaskIndex } from '../model/indexes.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { Evidence } from './finding.ts';

export interface EvidenceAddress {
  readonly kind: Evidence['kind'];
  readonly startNs: Nanoseconds;
  /** Distinguishes rows that start at the same time. */
  readonly signature: string;
}

export function addressOfEvidence(trace: Trace, row: Evidence): EvidenceAddress {
  return { kind: row.kind, startNs: timeOfEvidence(trace, row)[0], signature: signatureOf(trace, row) };
}

/** Null if the trace has no such row. O(rows of its kind). */
export function findEvidence(trace: Trace, { kind, startNs, signature }: EvidenceAddress): Evidence | null {
  const { count } = trace[`${kind}s`];
  for (let index = 0; index < count; index++) {
    const row = { kind, index };
    if (timeOfEvidence(trace, row)[0] === startNs && signatureOf(trace, row) === signature) return row;
  }
  return null;
}

function signatureOf(trace: Trace, { kind, index }: Evidence): string {
  const tasks: Column<number, TaskIndex> | null = kind === 'task' ? null : trace[`${kind}s`].task;
  const sources: Column<number, SourceIndex> = trace[`${kind}s`].source;
  const task = tasks?.[index] ?? index;
  const thread = trace.threads[trace.tasks.thread[task]];
  const eventKind = kind === 'event' ? trace.events.kind[index] : '';
  return [thread?.pid, thread?.threadId, trace.tasks.id[task], trace.sources.line[sources[index]], eventKind].join(' ');
}

/** Start and end. The end is NaN if the row had not ended. */
export function timeOfEvidence({ tasks, waits, events, spans }: Trace, { kind, index }: Evidence): readonly [Nanoseconds, Nanoseconds] {
  switch (kind) {
    case 'task':
      return [tasks.createdNs.at(index), tasks.settledNs.at(index)];
    case 'wait':
      return [waits.startNs.at(index), waits.endNs.at(index)];
    case 'event':
      return [events.timeNs.at(index), events.timeNs.at(index)];
    case 'span':
      return [spans.startNs.at(index), spans.endNs.at(index)];
  }
}
