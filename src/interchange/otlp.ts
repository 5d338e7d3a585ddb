// Exports a trace as OpenTelemetry spans: threads, activities, calls of the user's async functions, and both ends of each message.

import { findAncestor } from '../analysis/ancestors.ts';
import { ownerOf } from '../analysis/attribution/owners.ts';
import { errorBehind } from '../analysis/errors/errorBehind.ts';
import { errorText, type RecordedError, rejectionOf } from '../analysis/errors/recordedErrors.ts';
import { threadName } from '../analysis/threadNames.ts';
import { activityCode, coroutineCodes, outcomeCode, spanCode } from '../model/codes.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { SourceIndex, SpanIndex, TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { runOf } from '../model/trace/runs.ts';
import { sourceLocation } from '../model/trace/sourceLocation.ts';
import { sequenceOfEvent, threadOfEvent } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserCall } from '../model/userCode.ts';
import { deliveriesOf } from './deliveries.ts';
import type { JsonObject } from './import/jsonObjects.ts';
import { otlpSpanKinds, otlpStatuses } from './otlpCodes.ts';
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
  readonly error?: string | undefined;
  readonly exception?: RecordedError | null | undefined;
  readonly attributes?: Attributes;
}

type Attributes = Readonly<Record<string, string | number>>;

/** The default of the SDKs. */
const batchSpans = 512;
const kindsOfActivities: Readonly<Record<number, number>> = {
  [spanCode.request]: otlpSpanKinds.server,
  [spanCode.outgoing]: otlpSpanKinds.client,
  [spanCode.command]: otlpSpanKinds.client,
};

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
    yield* this.#ofMessages(range);
  }

  #ids(thread: ThreadIndex, key: string, traceId: string): Ids {
    return { traceId, spanId: this.#hash(`${this.#threadIds[thread].spanId} ${key}`).slice(0, 16) };
  }

  /** The span of the task or of its nearest caller; else that of its request or test, if that is known; else that of the thread. */
  #around(thread: ThreadIndex, task: TaskIndex): Ids {
    const { tasks } = this.#trace;
    const at = findAncestor(this.#trace, task, (each) => this.#taskIds.has(each) || !coroutineCodes.has(tasks.kind[each]));
    const own = this.#taskIds.get(at);
    if (own !== undefined) return own;
    const owner = ownerOf(this.#trace, task);
    return owner === null ? this.#threadIds[thread] : this.#idsOfActivity(owner.span, this.#threadIds[thread]);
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

  #idsOfActivity(span: SpanIndex, parent: Ids): Ids {
    const { spans, strings } = this.#trace;
    return this.#ids(spans.thread[span], `activity ${span} ${spans.startNs.at(span)}`, strings[spans.traceId[span]] || parent.traceId);
  }

  #ofActivity(span: SpanIndex): Span {
    const { spans, strings } = this.#trace;
    const [thread, status] = [spans.thread[span], spans.status[span]];
    const isCall = kindsOfActivities[spans.kind[span]] === otlpSpanKinds.client;
    const parent = this.#around(thread, isCall ? spans.task[span] : -1);
    const ids = this.#idsOfActivity(span, parent);
    return {
      thread,
      ids,
      parent: ids.traceId === parent.traceId ? parent : undefined,
      name: strings[spans.name[span]],
      kind: kindsOfActivities[spans.kind[span]] ?? otlpSpanKinds.internal,
      startNs: spans.startNs.at(span),
      endNs: spans.outcome[span] === activityCode.unfinished ? Number.NaN : spans.endNs.at(span),
      error: spans.outcome[span] === activityCode.failed ? strings[spans.detail[span]] : undefined,
      exception: errorBehind(this.#trace, span),
      attributes: status > 0 ? { 'http.response.status_code': status } : {},
    };
  }

  *#ofMessages(range: TimeRange): Generator<Span, void> {
    const trace = this.#trace;
    for (const [index, { send, receive, name, isPresumed }] of deliveriesOf(trace, range).entries()) {
      const attributes = isPresumed ? { 'trace_concurrency.basis': 'presumed' } : {};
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

function batchOf(trace: Trace, spans: readonly Span[]): OtlpBatch {
  const originNs = BigInt(Math.max(1, Date.parse(trace.header.startedAt) || 0)) * 1_000_000n;
  const timeOf = (ns: number): string => String(originNs + BigInt(Math.round(Number.isNaN(ns) ? trace.header.durationNs : ns)));
  const jsonOf = ({ ids, parent, name, kind, startNs, endNs, error, exception, attributes }: Span): JsonObject => ({
    ...ids,
    parentSpanId: parent?.spanId,
    name,
    kind,
    startTimeUnixNano: timeOf(startNs || 0),
    endTimeUnixNano: timeOf(endNs),
    attributes: listOf({ ...attributes, ...(Number.isNaN(endNs) && { 'trace_concurrency.outcome': 'unfinished' }) }),
    events: exception
      ? [
          {
            timeUnixNano: timeOf(timeWithin(exception, startNs)),
            name: 'exception',
            attributes: listOf(exceptionAttributes(trace, exception)),
          },
        ]
      : undefined,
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
