// Collects the lines of messages between the strips of a tile, and labels the slowest.

import { queuedJobAt } from '../../analysis/flows/queueWaits.ts';
import { threadName } from '../../analysis/threadNames.ts';
import type { MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { hasLatency } from '../../model/trace/timeBounds.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { clocksOfMessages } from '../diagram/eventClocks.ts';
import { grayHue } from '../hue.ts';
import type { OwnRows } from '../rows/rowLayout.ts';
import { type RowLayout, rowOfThread } from '../rows.ts';
import type { TileWindow } from '../tiles/tileWindow.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { weightUntil } from '../tracks/track.ts';
import { binMessages, maxLines, type RouteTraffic } from './binMessages.ts';
import { nameOfWork } from './labelSlices.ts';
import { routeOf } from './messageRoute.ts';
import type { MessageLines } from './threadGeometry.ts';

const maxLabels = 60;
const maxNameLength = 40;
const firstServerErrorStatus = 500;
/** The label names the receiver as busy if it ran for this share of the message's time. */
const minBusyShare = 0.8;

/** Includes lines that only cross the window's rows or time. */
export function gatherMessages(index: TraceIndex, layout: RowLayout, window: TileWindow): MessageLines {
  const { messages, trace } = index;
  // No bins are spent on the time before and after the run.
  const inRun = { ...window, fromNs: Math.max(0, window.fromNs), toNs: Math.min(window.toNs, trace.header.durationNs + 1) };
  const lines = (layout.own ? ownLines(index, layout.own, window) : binMessages(messages, findTraffic(index, layout, window), inRun))
    .map((line) => ({ ...line, from: messages.startOf(line.message) - window.originNs, latencyNs: messages.latencyOf(line.message) }))
    .sort((a, b) => b.latencyNs - a.latencyNs);
  const omitted = lines.splice(maxLines).reduce((sum, { count }) => sum + count, 0);
  const slowest = lines.slice(0, maxLabels).filter(({ message, latencyNs }) => latencyNs > 0 && hasLatency(trace, message));
  return {
    from: Float64Array.from(lines, ({ from }) => from),
    to: Float64Array.from(lines, ({ from, latencyNs }) => from + latencyNs),
    fromRow: Int32Array.from(lines, ({ fromRow }) => fromRow),
    toRow: Int32Array.from(lines, ({ toRow }) => toRow),
    hue: Uint8Array.from(lines, ({ fromRow }) => layout.rows[fromRow]?.hue ?? grayHue),
    count: Uint32Array.from(lines, ({ count }) => count),
    message: Uint32Array.from(lines, ({ message }) => message),
    labels: slowest.map(({ message }) => labelOf(index, message)),
    ...(layout.own?.swimLanes && {
      captions: captionsOf(
        index,
        layout,
        lines.map(({ message }) => message),
      ),
    }),
    omitted,
  };
}

function ownLines({ messages }: TraceIndex, own: OwnRows, window: TileWindow): ReturnType<typeof binMessages> {
  return own.messages
    .filter(({ message }) => messages.startOf(message) <= window.toNs && messages.endOf(message) >= window.fromNs)
    .map((line) => ({ ...line, count: 1 }));
}

export function captionsOf(
  { trace }: TraceIndex,
  { own, options }: RowLayout,
  shown: readonly MessageIndex[],
): NonNullable<MessageLines['captions']> {
  const names = new Map(own?.messages.map(({ message, name }) => [message, name]));
  const clocks = options.showsClocks ? clocksOfMessages(trace, shown) : [];
  return shown.map((message, at) => {
    const [send = '', receive = ''] = clocks[at]?.map((clock) => (clock.length === 0 ? '' : `[${clock.join(', ')}]`)) ?? [];
    const isFailure = trace.messages.status[message] >= firstServerErrorStatus;
    return { send: `${nameOf(names.get(message) ?? '')} ${send}`.trim(), receive, ...(isFailure && { isFailure }) };
  });
}

function findTraffic(index: TraceIndex, layout: RowLayout, window: TileWindow): RouteTraffic[] {
  const rowOf = (thread: ThreadIndex): number => (thread < 0 ? -1 : rowOfThread(index, layout, thread));
  return index.messages.pairs.flatMap((pair) => {
    const [fromRow, toRow] = [rowOf(pair.from), rowOf(pair.to)];
    const rows = [fromRow, toRow].filter((row) => row >= 0);
    if (Math.min(...rows) >= window.endRow || Math.max(...rows) < window.firstRow) return [];
    const route = routeOf(index.messages, pair);
    const [first, end] = [route.positionAt(window.fromNs), route.positionAt(window.toNs)];
    const earlier = route.inFlightAt(window.fromNs);
    return first === end && earlier.length === 0 ? [] : [{ route, fromRow, toRow, first, end, earlier }];
  });
}

function labelOf(index: TraceIndex, message: MessageIndex): string {
  const { trace, messages } = index;
  const [sentNs, receivedNs] = [messages.startOf(message), messages.endOf(message)];
  const receiver = threadOfEvent(trace, trace.messages.receive[message]);
  const name = nameOf(trace.strings[trace.messages.name[message]]);
  const [duration, thread] = [formatDuration(receivedNs - sentNs), threadName(trace, receiver)];
  const job = queuedJobAt(trace, trace.messages.receive[message]);
  if (job !== undefined)
    return job.attempt > 1 ? t('{0} was tried again {1} after it was sent', name, duration) : t('{0} was queued for {1}', name, duration);
  if (index.threads[receiver].user.loadedNs(trace) > (sentNs + receivedNs) / 2)
    return t('{0} took {1} to arrive: {2} was starting', name, duration, thread);
  const track = index.trackOfThread(receiver);
  const wasBusy = weightUntil(track, receivedNs) - weightUntil(track, sentNs) >= minBusyShare * (receivedNs - sentNs);
  return wasBusy
    ? t('{0} took {1} to arrive: {2} was busy with {3}', name, duration, thread, nameOfWork(index, receiver, sentNs, receivedNs))
    : t('{0} took {1} to arrive', name, duration);
}

function nameOf(recorded: string): string {
  return recorded.length > maxNameLength ? `${recorded.slice(0, maxNameLength)}…` : recorded || t('message');
}
