// Exports a trace in the Trace Event Format of Chrome, for Perfetto and DevTools: slices, spans, marks, and messages as flows.

import { threadName } from '../analysis/threadNames.ts';
import { eventCode, markCode } from '../model/codes.ts';
import { countBefore } from '../model/columns/binarySearch.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { EventIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { processLaneOf } from '../model/trace/runs.ts';
import { threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { markKinds, spanKinds } from '../model/vocabulary.ts';
import { deliveriesOf } from './deliveries.ts';
import { callAttribute } from './valueLines.ts';

/** Viewers attach a flow to a slice, so each send and receive gets one of up to this length. */
const anchorNs = 1000;

export function* exportChrome(trace: Trace, range: TimeRange): Generator<string, boolean> {
  let hasEvents = false;
  const metadata = { startTime: trace.header.startedAt, missing: trace.header.gaps };
  let separator = '{"traceEvents":[\n';
  for (const part of [names, slices, spansAndMarks, flows])
    for (const event of part(trace, range)) {
      yield separator + JSON.stringify(event);
      separator = ',\n';
      hasEvents ||= part !== names;
    }
  yield `${separator === ',\n' ? '\n' : separator}],"displayTimeUnit":"ns","metadata":${JSON.stringify(metadata)}}\n`;
  return hasEvents;
}

/** Pids can repeat in a trace, so the ids are those of the lanes. */
function placeOf(trace: Trace, thread: ThreadIndex, timeNs: number): Readonly<Record<'pid' | 'tid' | 'ts', number>> {
  return { pid: processLaneOf(trace, thread) + 1, tid: trace.threads[thread].lane + 1, ts: Math.round(timeNs) / 1000 };
}

function* names(trace: Trace): Generator<object, void> {
  for (const [thread, { threadId }] of trace.threads.entries()) {
    const base = { ph: 'M', cat: '__metadata', ...placeOf(trace, thread, 0) };
    if (threadId === 0) yield { ...base, name: 'process_name', args: { name: threadName(trace, thread) } };
    yield { ...base, name: 'thread_name', args: { name: threadName(trace, thread) } };
  }
}

function* slices(trace: Trace, { fromNs, toNs }: TimeRange): Generator<object, void> {
  const { slices: table, tasks, sources, strings } = trace;
  for (let slice = 0; slice < table.count; slice++) {
    const [task, startNs, endNs] = [table.task[slice], table.startNs.at(slice), table.endNs.at(slice)];
    if (endNs < fromNs || startNs > toNs || endNs === startNs) continue;
    const source = tasks.source[task];
    const args =
      source === 0 ? {} : { file: strings[sources.file[source]], line: sources.line[source], ...callAttribute(trace, task, 'call') };
    const dur = (Math.round(endNs) - Math.round(startNs)) / 1000;
    yield { ph: 'X', cat: 'task', name: strings[tasks.name[task]], ...placeOf(trace, tasks.thread[task], startNs), dur, args };
  }
}

function* spansAndMarks(trace: Trace, { fromNs, toNs }: TimeRange): Generator<object, void> {
  const { spans, events, strings, header } = trace;
  for (let span = 0; span < spans.count; span++) {
    const [kind, startNs, ownEndNs] = [spanKinds[spans.kind[span]], spans.startNs.at(span), spans.endNs.at(span)];
    const endNs = Number.isNaN(ownEndNs) ? header.durationNs : ownEndNs;
    if (endNs < fromNs || startNs > toNs) continue;
    const base = { cat: kind, name: strings[spans.name[span]] || kind, id: `0x${span.toString(16)}`, args: {} };
    yield { ph: 'b', ...base, ...placeOf(trace, spans.thread[span], startNs) };
    yield { ph: 'e', ...base, ...placeOf(trace, spans.thread[span], endNs) };
  }
  for (let event = 0; event < events.count; event++) {
    const timeNs = events.timeNs.at(event);
    if (events.detail[event] === markCode.memoryStep) continue;
    if (events.kind[event] !== eventCode.mark || events.detail[event] === markCode.nodeStep || timeNs < fromNs || timeNs > toNs) continue;
    const place = placeOf(trace, threadOfEvent(trace, event), timeNs);
    yield { ph: 'I', s: 't', cat: markKinds[events.detail[event]], name: strings[events.name[event]], ...place, args: {} };
  }
}

function* flows(trace: Trace, range: TimeRange): Generator<object, void> {
  const { events, slices: table, tasks } = trace;
  const deliveries = deliveriesOf(trace, range);
  // An anchor ends before the next slice starts or ends, because the slices of a thread must nest.
  const edges = trace.threads.map((): number[] => []);
  for (let slice = 0; slice < table.count; slice++)
    edges[tasks.thread[table.task[slice]]].push(table.startNs.at(slice), table.endNs.at(slice));
  for (const { send, receive } of deliveries)
    for (const event of [send, receive]) edges[threadOfEvent(trace, event)].push(events.timeNs.at(event));
  const sorted = edges.map((times) => Float64Array.from(times, Math.round).sort());
  const anchored = new Set<EventIndex>();
  for (const [id, { send, receive, name, isPresumed }] of deliveries.entries())
    for (const event of [send, receive]) {
      const [thread, timeNs] = [threadOfEvent(trace, event), Math.round(events.timeNs.at(event))];
      const base = { cat: 'message', ...placeOf(trace, thread, timeNs), args: isPresumed ? { isPresumed } : {} };
      const own = sorted[thread];
      const dur = Math.min(anchorNs, (own[countBefore(own.length, (at) => own[at] <= timeNs)] ?? Infinity) - timeNs) / 1000;
      if (!anchored.has(event)) yield { ph: 'X', name: `${event === send ? 'send' : 'receive'} ${name}`, ...base, dur };
      anchored.add(event);
      yield { ...(event === send ? { ph: 's' } : { ph: 'f', bp: 'e' }), name, id: id + 1, ...base };
    }
}
