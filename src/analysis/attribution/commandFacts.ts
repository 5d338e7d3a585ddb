// The names and times of the commands of services.

import { type Command, isSynchronous } from '../../model/trace/commands.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activityOutcomes } from '../../model/vocabulary.ts';
import { detailOf } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** In the order in which they were sent. */
export const commandsOf: (trace: Trace) => readonly Command[] = oncePerTrace((trace) =>
  (trace.commands ?? []).toSorted((a, b) => sentAt(trace, a) - sentAt(trace, b)),
);

export const commandOfSpan: (trace: Trace) => ReadonlyMap<SpanIndex, Command> = oncePerTrace(
  ({ commands = [] }) => new Map(commands.map((command) => [command.span, command])),
);

/** For each connection, its commands in their order. */
export const connectionsOf: (trace: Trace) => readonly (readonly Command[])[] = oncePerTrace((trace) => [
  ...Map.groupBy(commandsOf(trace), (command) => `${threadOf(trace, command)} ${command.connection}`).values(),
]);

/** `Postgres UPDATE stock` */
export function nameOf({ strings, spans }: Trace, { span }: Command): string {
  return strings[spans.name[span]];
}

/** Empty if the command has none, or names were not recorded. */
export function tableOf(trace: Trace, command: Command): string {
  return nameOf(trace, command).split(' ').slice(2).join(' ');
}

export function threadOf({ spans }: Trace, { span }: Command): ThreadIndex {
  return spans.thread[span];
}

/** Identifies the server, or the database of SQLite, as one thread sees it. */
export function serverOf(trace: Trace, command: Command): string {
  const place = isSynchronous(command) ? (command.content?.database ?? command.connection) : command.peer;
  return `${threadOf(trace, command)} ${command.service} ${place}`;
}

export function sentAt({ spans }: Trace, { span }: Command): Nanoseconds {
  return spans.startNs.at(span);
}

/** Infinite if it has not ended. */
export function endedAt({ spans }: Trace, { span }: Command): Nanoseconds {
  return activityOutcomes[spans.outcome[span]] === 'unfinished' ? Number.POSITIVE_INFINITY : spans.endNs.at(span);
}

export function hasFailed({ spans }: Trace, { span }: Command): boolean {
  return activityOutcomes[spans.outcome[span]] === 'failed';
}

/** A thread that is busy, but polls, can seem not to for this long: the tracer looks less often at level `watch`. */
const minUnpolledNs = { full: 100e6, watch: 250e6 } as const;

/** From when the thread was too busy to read the answer, if that is most of the command's time; otherwise the command's end. */
export function unreadFrom(trace: Trace, command: Command): Nanoseconds {
  const endNs = endedAt(trace, command);
  if (!command.isAnswered || command.polledNs === 0) return endNs;
  const minNs = minUnpolledNs[detailOf(trace, threadOf(trace, command), endNs) === 'full' ? 'full' : 'watch'];
  return endNs - command.polledNs >= Math.max(minNs, (endNs - sentAt(trace, command)) / 2) ? command.polledNs : endNs;
}
