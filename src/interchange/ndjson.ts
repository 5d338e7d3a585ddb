// Exports a trace as newline-delimited JSON. docs/format.md describes the fields.

import { readyFrom } from '../analysis/account/readiness.ts';
import { callsOf, sourceOfCommand } from '../analysis/attribution/commandCalls.ts';
import { ownerOf } from '../analysis/attribution/owners.ts';
import { retriesOf } from '../analysis/calls/retries.ts';
import { threadHas } from '../analysis/coverage.ts';
import { transactionNumbersOf } from '../analysis/services/tables.ts';
import { observationTypes } from '../model/facts/observations.ts';
import { messageBases } from '../model/kinds/linkKinds.ts';
import { nameOrigins } from '../model/kinds/nameOrigins.ts';
import type { Command } from '../model/trace/commands.ts';
import type { EventIndex, MessageIndex } from '../model/trace/indexes.ts';
import { labelOfMessage, valuesOfMessage } from '../model/trace/messageLabels.ts';
import { boundOf } from '../model/trace/timeBounds.ts';
import type { MergedHeader, Trace } from '../model/trace/trace.ts';
import {
  activityOutcomes,
  aggregateModes,
  counterKinds,
  eventKinds,
  markKinds,
  nameOf,
  outcomes,
  spanKinds,
  taskKinds,
  transports,
  unmatchedReasons,
  waitReasons,
} from '../model/vocabulary.ts';
import { eventsByTime } from './eventsByTime.ts';
import { NdjsonText } from './ndjsonText.ts';
import { nodeLines } from './nodeLines.ts';
import { valueLines } from './valueLines.ts';

/** Of the export, which only gains lines and fields. */
const ndjsonVersion = 1;

/**
 * Yields the export line by line, including line breaks: the trace, lanes (parents first), tasks, slices, waits, events in order
 * of time with their vector clocks, messages, nodes, spans, observations, counters, values, other texts. O(events × threads in the past of an event).
 */
export function* exportNdjson(trace: Trace): Generator<string, void> {
  const text = new NdjsonText(trace);
  yield traceLine(trace);
  yield* laneLines(trace);
  yield* taskLines(trace, text);
  yield* sliceLines(trace, text);
  yield* waitLines(trace, text);
  yield* eventLines(trace, text);
  yield* messageLines(trace, text);
  yield* nodeLines(trace, text);
  yield* spanLines(trace, text);
  yield* observationLines(trace, text);
  yield* counterLines(trace, text);
  yield* valueLines(trace);
  for (const unused of text.unusedStrings()) yield `{"type":"text","text":${unused}}\n`;
}

function traceLine({ header, values }: Trace): string {
  const { startedAt, durationNs, clockErrorNs, lost, lostAtMost, dropped, command, cwd, machine, processes, ended, excerpt, gaps } = header;
  const losses = lost === lostAtMost ? { lost } : { lostAtMost };
  const times = { durationNs: Math.round(durationNs), clockErrorNs: Math.round(clockErrorNs), ...(excerpt === null ? {} : { excerpt }) };
  const run = {
    command,
    cwd,
    level: header.level,
    machine,
    processes,
    ended,
    trigger: header.trigger,
    standstills: header.standstills,
    recordedValues: header.recordedValues,
    ...(header.hasVariables && { hasVariables: true, includesValues: values !== undefined }),
    messageFields: header.messageFields,
    ...(header.merged && describeMerged(header.merged)),
    gaps,
  };
  const fields = { type: 'trace', version: ndjsonVersion, startedAt, ...times, ...losses, dropped, ...run };
  return `${JSON.stringify(fields)}\n`;
}

function describeMerged({ machines, runs }: MergedHeader): object {
  return {
    machines: machines.map(({ lane, name, anchor, clock }) => ({ lane: `l${lane}`, name, anchor: `l${machines[anchor].lane}`, clock })),
    runs: runs.map(({ machine, header: { runId, startedAt, command, cwd, ended } }) => {
      return { runId, machine: `l${machines[machine].lane}`, startedAt, command, cwd, ended };
    }),
  };
}

function* laneLines(trace: Trace): Generator<string, void> {
  for (const [index, lane] of trace.lanes.entries()) {
    const { kind, name, pid, threadId } = lane;
    const parent = lane.parent < 0 ? null : `l${lane.parent}`;
    yield `${JSON.stringify({ type: 'lane', id: `l${index}`, kind, parent, name, pid, threadId })}\n`;
  }
}

export function* taskLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { tasks } = trace;
  for (let task = 0; task < tasks.count; task++) {
    const outcome = outcomes[tasks.outcome[task]];
    // "Pending" is certain only if the thread's records are complete.
    const known = outcome !== 'pending' || threadHas(trace, tasks.thread[task], 'whole life');
    yield `{"type":"task","id":"t${task}","lane":"l${tasks.lane[task]}","thread":${text.threadLane(tasks.thread[task])}` +
      `,"parent":${text.task(tasks.parent[task])},"kind":"${taskKinds[tasks.kind[task]]}","name":${text.string(tasks.name[task])}` +
      `,"source":${text.source(tasks.source[task])},"createdNs":${text.time(tasks.createdNs.at(task))}` +
      `,"settledNs":${text.time(tasks.settledNs.at(task))},"outcome":${known ? `"${outcome}"` : 'null'}${ownerFields(trace, task)}}\n`;
  }
}

function* sliceLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { slices, tasks } = trace;
  for (let slice = 0; slice < slices.count; slice++) {
    const task = slices.task[slice];
    yield `{"type":"slice","task":"t${task}","thread":${text.threadLane(tasks.thread[task])}` +
      `,"startNs":${text.time(slices.startNs.at(slice))},"endNs":${text.time(slices.endNs.at(slice))}}\n`;
  }
}

function* waitLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { waits, aggregates } = trace;
  let aggregate = 0;
  for (let wait = 0; wait < waits.count; wait++) {
    yield `{"type":"wait","id":"w${wait}","task":"t${waits.task[wait]}","startNs":${text.time(waits.startNs.at(wait))}` +
      `,"readyNs":${text.time(readyFrom(trace, wait))},"endNs":${text.time(waits.endNs.at(wait))}` +
      `,"reason":"${waitReasons[waits.reason[wait]]}","source":${text.source(waits.source[wait])}` +
      `,"wokenBy":${text.event(waits.wokenBy[wait])},"awaited":${text.task(waits.awaited[wait])}` +
      `${aggregates.wait[aggregate] === wait ? aggregateFields(trace, aggregate++, text) : ''}}\n`;
  }
}

/** Extra fields of a wait for several promises: the function that combined them and, for each promise, its task and settle event. */
function aggregateFields({ aggregates }: Trace, row: number, text: NdjsonText): string {
  const { mode, firstMember, memberTask, memberSettle } = aggregates;
  const list: string[] = [];
  for (let at = firstMember[row]; at < firstMember[row + 1]; at++) {
    list.push(`{"task":${text.task(memberTask[at])},"settledBy":${text.event(memberSettle[at])}}`);
  }
  return `,"mode":"${aggregateModes[mode[row]]}","members":[${list.join(',')}]`;
}

export function* eventLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { events } = trace;
  for (const { event, clock } of eventsByTime(trace)) {
    yield `{"type":"event","id":${text.event(event)},"thread":${text.laneOfEvent(event)},"seq":${text.sequence(event)}` +
      `,"timeNs":${text.time(events.timeNs.at(event))}${boundField(trace, event)},"kind":"${eventKinds[events.kind[event]]}"${detail(trace, event)}` +
      `,"task":${text.task(events.task[event])},"name":${text.string(events.name[event])}` +
      `,"source":${text.source(events.source[event])},"cause":${text.event(events.cause[event])},"clock":${clock === null ? 'null' : `{${clock}}`}}\n`;
  }
}

function boundField(trace: Trace, event: EventIndex): string {
  const bound = boundOf(trace, event);
  return bound === undefined ? '' : `,"timeBound":"${bound}"`;
}

function detail(trace: Trace, event: EventIndex): string {
  const code = trace.events.detail[event];
  switch (eventKinds[trace.events.kind[event]]) {
    case 'mark':
      return `,"mark":"${nameOf(markKinds, code)}"`;
    case 'send':
    case 'receive':
      return `,"transport":"${nameOf(transports, code)}"`;
    default:
      return '';
  }
}

export function* messageLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { messages } = trace;
  for (let message = 0; message < messages.count; message++) {
    const bytes = messages.bytes[message];
    yield `{"type":"message","id":"m${message}","transport":"${transports[messages.transport[message]]}"` +
      `,"send":${text.event(messages.send[message])},"receive":${text.event(messages.receive[message])}` +
      `,"bytes":${bytes < 0 ? 'null' : bytes},"name":${text.string(messages.name[message])}${statusField(messages.status[message])}` +
      `,"reason":"${unmatchedReasons[messages.reason[message]]}","peer":${text.string(messages.peer[message])},"basis":"${messageBases[messages.basis[message]]}"` +
      `${nameFields(trace, message, text)}}\n`;
  }
}

function nameFields(trace: Trace, message: MessageIndex, text: NdjsonText): string {
  const { name, origin, nameSource, route, values } = trace.messages;
  const source = nameSource[message] === 0 ? '' : `,"nameSource":${text.source(nameSource[message])}`;
  const ownRoute = route[message] === 0 || route[message] === name[message] ? '' : `,"route":${text.string(route[message])}`;
  const own = `,"nameOrigin":"${nameOrigins[origin[message]]}"${source}${ownRoute}`;
  if (values[message] === 0) return own;
  // Marks the text as exported.
  text.string(values[message]);
  return `${own},"label":${JSON.stringify(labelOfMessage(trace, message))},"values":${JSON.stringify(valuesOfMessage(trace, message))}`;
}

function* spanLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { spans } = trace;
  const commands = new Map(trace.commands?.map((command) => [command.span, command]));
  for (let span = 0; span < spans.count; span++) {
    const kind = nameOf(spanKinds, spans.kind[span]);
    const command = commands.get(span);
    const task = (command && callsOf(trace).byCommand.get(command)?.task) ?? spans.task[span];
    yield `{"type":"span","id":"s${span}","kind":"${kind}","thread":${text.threadLane(spans.thread[span])}` +
      `,"task":${text.task(task)},"name":${text.string(spans.name[span])}` +
      `,"startNs":${text.time(spans.startNs.at(span))},"endNs":${text.time(spans.endNs.at(span))}${activityFields(trace, span, command, text)}}\n`;
  }
}

function activityFields(trace: Trace, span: number, command: Command | undefined, text: NdjsonText): string {
  const { spans } = trace;
  if (spans.lane[span] < 0) return '';
  const retry = retriesOf(trace).byCall.get(span);
  const source = spans.source[span] || (command === undefined ? 0 : sourceOfCommand(trace, command));
  return (
    `,"lane":"l${spans.lane[span]}","outcome":"${activityOutcomes[spans.outcome[span]]}"` +
    `,"detail":${text.string(spans.detail[span])},"source":${text.source(source)}${statusField(spans.status[span])}` +
    (command === undefined ? '' : `,"connection":${command.connection},"transaction":${transactionNumbersOf(trace).get(command) ?? null}`) +
    (command?.content === undefined ? '' : `,"content":${JSON.stringify(command.content)}`) +
    (retry === undefined ? '' : `,"retryOf":"s${retry.failed}","attempt":${retry.attempt}`) +
    (spans.traceId[span] === 0 ? '' : `,"traceId":${text.string(spans.traceId[span])}`)
  );
}

function ownerFields(trace: Trace, task: number): string {
  const owner = ownerOf(trace, task);
  return owner === null ? '' : `,"owner":"s${owner.span}","ownerBasis":"${owner.basis}"`;
}

function statusField(status: number): string {
  return status === 0 ? '' : `,"status":${status}`;
}

function* observationLines({ observations }: Trace, text: NdjsonText): Generator<string, void> {
  for (const observation of observations) {
    const { names, types } = observationTypes[observation.kind].fields;
    const fields = names.map((name, at) => {
      const value = Reflect.get(observation, name);
      return `,"${name}":${types[at] === 'site' ? text.source(value) : types[at] === 'time' ? text.time(value || Number.NaN) : JSON.stringify(value)}`;
    });
    yield `{"type":"observation","kind":"${observation.kind}","timeNs":${text.time(observation.timeNs)},"task":"t${observation.task}"` +
      `,"source":${text.source(observation.source)}${fields.join('')}}\n`;
  }
}

function* counterLines(trace: Trace, text: NdjsonText): Generator<string, void> {
  const { series, fromNs, value } = trace.counters;
  for (const { kind, lane, thread, firstSample, endSample, endNs } of series) {
    const start = `{"type":"counter","kind":"${counterKinds[kind]}","lane":"l${lane}","thread":${thread < 0 ? 'null' : text.threadLane(thread)}`;
    for (let sample = firstSample; sample < endSample; sample++) {
      const end = sample + 1 < endSample ? fromNs.at(sample + 1) : endNs;
      yield `${start},"startNs":${text.time(fromNs.at(sample))},"endNs":${text.time(end)},"value":${decimal(value[sample])}}\n`;
    }
  }
}

/** Recorded values are multiples of 0.0001; further digits are rounding errors. */
function decimal(value: number): number {
  return Math.round(value * 1e4) / 1e4;
}
