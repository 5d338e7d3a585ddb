// Exports a trace as OpenTelemetry spans: threads, activities, calls of the user's async functions, and both ends of other messages.
// Each flow is one trace. The threads, with the work that belongs to no flow, are one more.

import { findAncestor } from '../analysis/ancestors.ts';
import { outcomeOfAttempt } from '../analysis/attribution/attempts.ts';
import { callOfRequest, causeOfActivity } from '../analysis/attribution/caused.ts';
import { causesOfActivity, sendsOf } from '../analysis/attribution/handoffs.ts';
import { activityOfStart, activityWithin } from '../analysis/attribution/operationWork.ts';
import { ownerOfStart, remoteOwnerOf } from '../analysis/attribution/remoteWork.ts';
import { ownerOfSend } from '../analysis/attribution/senders.ts';
import { startsOf } from '../analysis/attribution/startedSpans.ts';
import { errorBehind } from '../analysis/errors/errorBehind.ts';
import { errorText, type RecordedError, rejectionOf } from '../analysis/errors/recordedErrors.ts';
import { firstOfFlow } from '../analysis/flows/flows.ts';
import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { threadName } from '../analysis/threadNames.ts';
import { activityCode, coroutineCodes, outcomeCode, ownerCodes, spanCode, transportCode } from '../model/codes.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { Send } from '../model/trace/handoffs.ts';
import { isFailure } from '../model/trace/hasOutcome.ts';
import type { MessageIndex, SourceIndex, SpanIndex, TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { runOf } from '../model/trace/runs.ts';
import { sourceLocation } from '../model/trace/sourceLocation.ts';
import { sequenceOfEvent, threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserCall } from '../model/userCode.ts';
import { deliveriesOf } from './deliveries.ts';
import type { JsonObject } from './import/jsonObjects.ts';
import { describeCall } from './otlpCalls.ts';
import { type Attributes, otlpSpanKinds, otlpStatuses } from './otlpCodes.ts';
import { describeHandler, describeSent } from './otlpHandoffs.ts';
import { callAttribute } from './valueLines.ts';

/** Returns at least 32 hexadecimal digits. */
export type Hash = (text: string) => string;

export interface OtlpBatch {
  /** An `ExportTraceServiceRequest`, in the shape of its JSON encoding. */
  readonly request: JsonObject;
  readonly spans: number;
}

type Ids = Readonly<Record<'traceId' | 'spanId', string>>;

interface Span {
  readonly thread: ThreadIndex;
  readonly ids: Ids;
  readonly parent?: Ids | undefined;
  readonly name: string;
  readonly kind: number;
  readonly startNs: number;
  /** NaN if it has not ended. */
  readonly endNs: number;
  /** Set if it has failed: the description of its status, which may be empty. */
  readonly error?: string | undefined;
  /** The status or code of its failure. The class of its exception, if it has one, says more. */
  readonly errorCode?: string | undefined;
  readonly exception?: RecordedError | null | undefined;
  readonly attributes?: Attributes;
  readonly links?: readonly Ids[];
}

/** The default of the SDKs. */
const batchSpans = 512;
const presumed: Attributes = { 'trace_concurrency.basis': 'presumed' };

/** The spans that overlap the range. Their ids are the same in each export of a trace. */
export function* otlpBatches(trace: Trace, range: TimeRange, hash: Hash): Generator<OtlpBatch, void> {
  let batch: Span[] = [];
  for (const span of new Spans(trace, hash).all(range)) {
    if (span.startNs > range.toNs || span.endNs < range.fromNs || batch.push(span) < batchSpans) continue;
    yield batchOf(trace, batch);
    batch = [];
  }
  if (batch.length > 0) yield batchOf(trace, batch);
}

class Spans {
  readonly #trace: Trace;
  readonly #hash: Hash;
  readonly #threadIds: readonly Ids[];
  /** By task: its span, if it has one. */
  readonly #taskIds = new Map<TaskIndex, Ids>();

  constructor(trace: Trace, hash: Hash) {
    this.#trace = trace;
    this.#hash = hash;
    const traceId = hash(trace.header.runId).slice(0, 32);
    this.#threadIds = trace.threads.map(({ pid, threadId, startNs }, thread) => ({
      traceId,
      spanId: hash(`${runOf(trace, thread).runId} ${pid} ${threadId} ${startNs}`).slice(0, 16),
    }));
  }

  *all(range: TimeRange): Generator<Span, void> {
    const { threads, tasks, spans } = this.#trace;
    for (const [thread, { startNs, endNs, creator }] of threads.entries()) {
      const [ids, name] = [this.#threadIds[thread], threadName(this.#trace, thread)];
      yield { thread, ids, parent: this.#threadIds[creator], name, kind: otlpSpanKinds.internal, startNs, endNs };
    }
    for (let task = 0; task < tasks.count; task++)
      if (coroutineCodes.has(tasks.kind[task]) && isUserCall(this.#trace, task)) yield this.#ofTask(task);
    for (let span = 0; span < spans.count; span++) if (spans.lane[span] >= 0) yield this.#ofActivity(span);
    for (const send of sendsOf(this.#trace)) yield this.#ofSend(send);
    yield* this.#ofMessages(range);
  }

  #ids(thread: ThreadIndex, key: string, traceId: string): Ids {
    return { traceId, spanId: this.#hash(`${this.#threadIds[thread].spanId} ${key}`).slice(0, 16) };
  }

  /** The span of the task or of its nearest caller with the same owner; else the span of that owner; else the span of the thread. */
  #around(thread: ThreadIndex, task: TaskIndex, owner = remoteOwnerOf(this.#trace, task)): Ids {
    const { tasks } = this.#trace;
    const at = findAncestor(this.#trace, task, (each) => this.#taskIds.has(each) || !coroutineCodes.has(tasks.kind[each]));
    const own = this.#taskIds.get(at);
    const activityOf = (each: TaskIndex): SpanIndex => activityWithin(this.#trace, owner?.span ?? -1, each, tasks.createdNs.at(each));
    if (own !== undefined && remoteOwnerOf(this.#trace, at)?.span === owner?.span && activityOf(at) === activityOf(task)) return own;
    return owner === null ? this.#threadIds[thread] : this.#idsOfActivity(activityOf(task));
  }

  #ofTask(task: TaskIndex): Span {
    const { tasks, sources, strings } = this.#trace;
    const [thread, source] = [tasks.thread[task], tasks.source[task]];
    const parent = this.#around(thread, task);
    const ids = this.#ids(thread, `task ${tasks.id[task]}`, parent.traceId);
    this.#taskIds.set(task, ids);
    return {
      thread,
      ids,
      parent,
      name: strings[tasks.name[task]],
      kind: otlpSpanKinds.internal,
      startNs: tasks.createdNs.at(task),
      endNs: tasks.settledNs.at(task),
      error: tasks.outcome[task] === outcomeCode.rejected ? 'rejected' : undefined,
      exception: rejectionOf(this.#trace, task),
      attributes: {
        'code.file.path': strings[sources.file[source]],
        'code.line.number': sources.line[source],
        ...callAttribute(this.#trace, task, 'trace_concurrency.call'),
      },
    };
  }

  #idsOfActivity(span: SpanIndex): Ids {
    const { spans } = this.#trace;
    return this.#ids(spans.thread[span], `activity ${span} ${spans.startNs.at(span)}`, this.#traceIdOf(span));
  }

  /** An id that the program's own tracing has given to the activity or its flow comes first. */
  #traceIdOf(span: SpanIndex): string {
    const trace = this.#trace;
    const { spans, strings } = trace;
    const start = startsOf(trace).get(span);
    const owner = start === undefined ? span : (ownerOfStart(trace, start)?.span ?? -1);
    const isInFlow = ownerCodes.has(spans.kind[owner]) || spans.kind[owner] === spanCode.otelSpan;
    if (!isInFlow) return strings[spans.traceId[span]] || this.#threadIds[spans.thread[span]].traceId;
    const first = firstOfFlow(trace, owner);
    const recorded = strings[spans.traceId[span] || spans.traceId[owner] || spans.traceId[first]];
    return recorded || this.#hash(`${this.#threadIds[spans.thread[first]].spanId} flow ${first} ${spans.startNs.at(first)}`).slice(0, 32);
  }

  #parentOf(span: SpanIndex): Ids {
    const trace = this.#trace;
    const thread = trace.spans.thread[span];
    const start = startsOf(trace).get(span);
    if (start?.task === -1 && activityOfStart(trace, start) >= 0) return this.#idsOfActivity(activityOfStart(trace, start));
    if (start !== undefined) return this.#around(thread, start.task, ownerOfStart(trace, start));
    const cause = causeOfActivity(trace, span);
    const send = causesOfActivity(trace, span).find(({ owner }) => owner?.span === cause)?.send;
    if (send) return this.#idsOfSend(send);
    const above = callOfRequest(trace, span) >= 0 ? callOfRequest(trace, span) : cause;
    return above < 0 ? this.#threadIds[thread] : this.#idsOfActivity(above);
  }

  #ofActivity(span: SpanIndex): Span {
    const trace = this.#trace;
    const { spans, strings } = trace;
    const name = strings[spans.name[span]];
    const parent = this.#parentOf(span);
    const ids = this.#idsOfActivity(span);
    const causes = causesOfActivity(trace, span);
    const hasEnded = spans.outcome[span] !== activityCode.unfinished;
    const detail = strings[spans.detail[span]];
    const described = causes.length === 0 ? describeCall(trace, span) : describeHandler(name, hasEnded ? detail : undefined, causes);
    const hasFailed = isFailure(spans.kind[span], outcomeOfAttempt(trace, span)) || described?.errorCode !== undefined;
    const isPresumed = causes.some(({ owner }) => owner?.basis === 'presumed');
    return {
      thread: spans.thread[span],
      ids,
      parent: ids.traceId === parent.traceId ? parent : undefined,
      name: described?.name ?? name,
      kind: described?.kind ?? otlpSpanKinds.internal,
      startNs: spans.startNs.at(span),
      endNs: hasEnded ? spans.endNs.at(span) : Number.NaN,
      error: hasFailed ? detail : undefined,
      // The detail of a test or of an imported span is a message.
      errorCode: described && (described.errorCode ?? detail),
      exception: errorBehind(trace, span),
      attributes: { ...described?.attributes, ...(isPresumed && presumed) },
      links: causes.flatMap(({ send }) => (send === null ? [] : [this.#idsOfSend(send)])),
    };
  }

  #idsOfSend(send: Send): Ids {
    const owner = ownerOfSend(this.#trace, send);
    const traceId = owner === null ? this.#threadIds[send.thread].traceId : this.#traceIdOf(owner.span);
    return this.#ids(send.thread, `send ${send.position} ${send.fact.timeNs}`, traceId);
  }

  #ofSend(send: Send): Span {
    const { thread, fact, settled } = send;
    return {
      ...describeSent(send),
      thread,
      ids: this.#idsOfSend(send),
      parent: this.#around(thread, fact.task, ownerOfSend(this.#trace, send)),
      startNs: fact.timeNs,
      endNs: (settled ?? fact).timeNs,
      error: settled?.failure || undefined,
      errorCode: settled?.failure,
    };
  }

  *#ofMessages(range: TimeRange): Generator<Span, void> {
    const trace = this.#trace;
    for (const [index, { send, receive, name, message, isPresumed }] of deliveriesOf(trace, range).entries()) {
      if (hasOtherSpans(trace, message)) continue;
      const attributes = isPresumed ? presumed : {};
      let parent = this.#around(threadOfEvent(trace, send), trace.events.task[send]);
      for (const [event, kind] of [
        [send, otlpSpanKinds.producer],
        [receive, otlpSpanKinds.consumer],
      ]) {
        const [thread, timeNs] = [threadOfEvent(trace, event), trace.events.timeNs.at(event)];
        const ids = this.#ids(thread, `message ${index} ${sequenceOfEvent(trace, event)} ${timeNs}`, parent.traceId);
        yield { thread, ids, parent, name, kind, startNs: timeNs, endNs: timeNs, attributes };
        parent = ids;
      }
    }
  }
}

/** Whether the message is a part of a job, a request or a remote call, whose both ends have their own spans. */
function hasOtherSpans(trace: Trace, message: MessageIndex): boolean {
  const transport = trace.messages.transport[message];
  // No record says which message of HTTP/2 has carried a call.
  if (transport === transportCode.http2) return librariesOf(trace).has('gRPC');
  return transport === transportCode.broker || transport === transportCode.http;
}

const librariesOf = oncePerTrace((trace) => new Set(sendsOf(trace).map(({ fact }) => fact.library)));

function batchOf(trace: Trace, spans: readonly Span[]): OtlpBatch {
  const originNs = BigInt(Math.max(1, Date.parse(trace.header.startedAt) || 0)) * 1_000_000n;
  const timeOf = (ns: number): string => String(originNs + BigInt(Math.round(Number.isNaN(ns) ? trace.header.durationNs : ns)));
  const jsonOf = ({ ids, parent, name, kind, startNs, endNs, error, errorCode, exception, attributes, links }: Span): JsonObject => ({
    ...ids,
    parentSpanId: parent?.spanId,
    name,
    kind,
    startTimeUnixNano: timeOf(startNs || 0),
    endTimeUnixNano: timeOf(endNs),
    attributes: listOf({
      ...attributes,
      ...(error !== undefined && { 'error.type': exception?.facts.className || errorCode || '_OTHER' }),
      ...(Number.isNaN(endNs) && { 'trace_concurrency.outcome': 'unfinished' }),
    }),
    events: exception
      ? [
          {
            timeUnixNano: timeOf(timeWithin(exception, startNs)),
            name: 'exception',
            attributes: listOf(exceptionAttributes(trace, exception)),
          },
        ]
      : undefined,
    links: links?.length ? links.map((link) => ({ ...link })) : undefined,
    status: error === undefined ? undefined : { code: otlpStatuses.error, message: error },
  });
  const resourceSpans = [...Map.groupBy(spans, ({ thread }) => thread)].map(([thread, own]) => {
    const host = runOf(trace, thread).machine.hostname;
    const attributes = listOf({ 'service.name': threadName(trace, thread), 'host.name': host, 'process.pid': trace.threads[thread].pid });
    return { resource: { attributes }, scopeSpans: [{ scope: { name: 'trace-concurrency' }, spans: own.map(jsonOf) }] };
  });
  return { request: { resourceSpans }, spans: spans.length };
}

function timeWithin({ steps }: RecordedError, startNs: number): number {
  return Math.max(steps[0].timeNs, startNs || 0);
}

/** Those of OpenTelemetry's conventions for exceptions. The stack has the frames of the user's code. */
function exceptionAttributes(trace: Trace, { facts, causes, callers, thrownAt }: RecordedError): Attributes {
  const frameOf = (source: SourceIndex): readonly string[] => {
    const location = sourceLocation(trace, source);
    return location === null ? [] : [`    at ${location.file}:${location.line}:${location.column}`];
  };
  const frames = thrownAt === facts.source ? [thrownAt, ...callers] : [thrownAt];
  const ofCauses = causes.flatMap((cause) => [`Caused by: ${errorText(cause)}`, ...frameOf(cause.source)]);
  return {
    'exception.type': facts.className,
    ...(facts.text !== '' && { 'exception.message': facts.text }),
    'exception.stacktrace': [errorText(facts), ...frames.flatMap(frameOf), ...ofCauses].join('\n'),
  };
}

function listOf(attributes: Attributes): readonly JsonObject[] {
  return Object.entries(attributes).map(([key, value]) => ({
    key,
    value: typeof value === 'string' ? { stringValue: value } : { intValue: String(Math.max(0, Math.round(value))) },
  }));
}
