// Lists the lines that have closed pools, connections and streams outside of any request.

import { servedCodes } from '../../model/codes.ts';
import type { SourceIndex, SpanIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { factsAt, nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { sourceOfCommand } from '../attribution/commandCalls.ts';
import { commandsOf, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { ownerOf } from '../attribution/owners.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface Closing {
  /** `connection`: that of the request itself. `resource`: a pool, the connection to a service, or a stream. */
  readonly kind: 'exit' | 'connection' | 'resource';
  readonly atNs: Nanoseconds;
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  /** The call that ends a pool, or the service; empty if unknown. */
  readonly name: string;
  readonly isPool: boolean;
  /** The number of that pool in its thread. */
  readonly pool?: number;
}

export const unnamed = { name: '', isPool: false } as const;

export function requestOf(trace: Trace, task: TaskIndex): SpanIndex {
  const span = ownerOf(trace, task)?.span ?? -1;
  return servedCodes.has(trace.spans.kind[span]) ? span : -1;
}

/** By `connectionKey`: the closings of connections to services, outside of any request. */
export const closedConnections: (trace: Trace) => ReadonlyMap<string, Closing> = oncePerTrace((trace) => {
  const closed = new Map<string, Closing>();
  const add = (connection: number, atNs: Nanoseconds, task: TaskIndex, source: SourceIndex): void => {
    const closing: Closing = { kind: 'resource', atNs, task, source, ...unnamed };
    if (source !== 0 && task >= 0 && requestOf(trace, task) < 0) closed.set(connectionKey(trace.tasks.thread[task], connection), closing);
  };
  for (const { connection, timeNs, task, source } of observationsOf(trace, 'serviceClosed')) add(connection, timeNs, task, source);
  for (const command of commandsOf(trace).filter(({ role }) => role === 'close'))
    add(command.connection, sentAt(trace, command), command.writer?.task ?? -1, sourceOfCommand(trace, command));
  return closed;
});

export function connectionKey(thread: ThreadIndex, connection: number): string {
  return `${thread} ${connection}`;
}

/** In order of time. */
export function closedResources(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds): readonly Closing[] {
  const { tasks } = trace;
  const observed = observationsOf(trace, 'closedAtShutdown', 'lockRequested', 'poolUsed').flatMap((row): Closing[] => {
    if (row.timeNs < fromNs || tasks.thread[row.task] !== thread || row.source === 0) return [];
    const closing = { kind: 'resource', atNs: row.timeNs, task: row.task, source: row.source, ...unnamed } as const;
    if (row.kind === 'closedAtShutdown') return [closing];
    return factsAt(trace, row.source).lockMethod === 'close'
      ? [{ ...closing, name: nameOfSource(trace, row.source), isPool: true, pool: row.lock }]
      : [];
  });
  const sent = commandsOf(trace)
    .filter((command) => command.role === 'close' && threadOf(trace, command) === thread && sentAt(trace, command) >= fromNs)
    .map((command): Closing => {
      const source = sourceOfCommand(trace, command);
      return {
        kind: 'resource',
        atNs: sentAt(trace, command),
        task: command.writer?.task ?? -1,
        source,
        ...unnamed,
        name: command.service,
      };
    });
  const isOfShutdown = ({ task, source }: Closing): boolean => source !== 0 && requestOf(trace, task) < 0;
  return [...observed, ...sent].filter(isOfShutdown).sort((a, b) => a.atNs - b.atNs);
}
