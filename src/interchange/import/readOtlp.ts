// Imports OTLP. Each instance of a service becomes a node, and a span whose parent is in another one becomes a message.

import { activityCode } from '../../model/codes.ts';
import { decodeProtobuf, otlpMessages, otlpSpanKinds, otlpStatuses } from '../otlpProtobuf.ts';
import { checkCount, ImportError, importLimits, leftOut, quote } from './importError.ts';
import { type JsonObject, visitObjects } from './jsonObjects.ts';
import { type OtlpSpan, spansOfRequest } from './otlpSpans.ts';
import type { Imported } from './threadWriter.ts';
import { type Moment, TimedDraft } from './timedDraft.ts';

type Visit = (request: JsonObject, place: () => string) => void;

/** `content`: JSON or JSON Lines as a text, or protobuf as bytes. @throws ImportError */
export function readOtlp(content: string | Uint8Array, runId: string): Imported {
  const spans = new Map<string, OtlpSpan>();
  let [others, repeated, firstOther] = [0, 0, undefined as ImportError | undefined];
  const visit: Visit = (request, place) => {
    const found = spansOfRequest(request, place);
    if (found === null && others++ === 0) firstOther = new ImportError(place(), 'the field "resourceSpans"', quote(Object.keys(request)));
    for (const span of found ?? []) {
      if (spans.has(span.key)) repeated++;
      else checkCount(spans.set(span.key, span).size, importLimits.events, 'spans');
    }
  };
  const notes =
    typeof content === 'string'
      ? visitObjects(content, /^\s*\[(?=\s*\{)/.exec(content)?.[0].length ?? 0, visit)
      : visitMessages(content, visit);
  if (spans.size === 0 && firstOther !== undefined) throw firstOther;
  const imported = convertSpans(spans, runId);
  const more = [
    ...leftOut(others, 'object', 'without spans, such as logs and metrics'),
    ...leftOut(repeated, 'span', 'with a repeated id'),
  ];
  return { ...imported, notes: [...notes, ...imported.notes, ...more] };
}

/** One request, or several that each follow their length, as the file exporter of the collector writes them. */
function visitMessages(bytes: Uint8Array, visit: Visit): readonly string[] {
  if (bytes[0] === 0x0a) {
    visit(decodeProtobuf(bytes, otlpMessages.request), () => '');
    return [];
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at < bytes.length; ) {
    const end = at + 4 > bytes.length ? Infinity : at + 4 + view.getUint32(at);
    if (end > bytes.length && at === 0) throw new ImportError('byte 0', 'a text, or OTLP as protobuf', 'other bytes, or a cut-off request');
    if (end > bytes.length) return [`The file is cut off. Left out: the request that starts at byte ${at}.`];
    visit(decodeProtobuf(bytes, otlpMessages.request, at + 4, end), () => `byte ${at}`);
    at = end;
  }
  return [];
}

function convertSpans(spans: ReadonlyMap<string, OtlpSpan>, runId: string): Imported {
  const sorted = [...spans.values()].sort((a, b) => Number(a.startNs - b.startNs));
  const originNs = sorted[0]?.startNs ?? 0n;
  const draft = new TimedDraft();
  const instances = new Map<string, OtlpSpan>();
  const at = (span: OtlpSpan, timeNs: bigint): Moment => {
    const process = `${span.service}\n${span.instance}`;
    instances.set(process, span);
    return { thread: draft.threadOf(process, ''), timeNs: Number(timeNs - originNs) };
  };
  let orphans = 0;
  const replies: (() => void)[] = [];
  for (const span of sorted) {
    const [start, end] = [at(span, span.startNs), at(span, span.endNs)];
    const outcome = span.status === otlpStatuses.error ? 'failed' : span.status === otlpStatuses.ok ? 'succeeded' : 'unknown';
    draft.span(start, end.timeNs, span.name, { outcome: activityCode[outcome], detail: span.statusText, traceId: span.traceId });
    for (const { timeNs, name } of span.events) draft.mark(at(span, timeNs), name);
    if (span.parent !== null && !spans.has(span.parent)) orphans++;
    // Only the links of a consumer are known to stand for messages.
    for (const key of new Set([span.parent, ...(span.kind === otlpSpanKinds.consumer ? span.links : [])])) {
      const cause = spans.get(key ?? '');
      if (cause === undefined || (cause.kind !== otlpSpanKinds.producer && at(cause, 0n).thread === start.thread)) continue;
      draft.message(at(cause, cause.startNs), start, span.name);
      // A call that has failed, as by a timeout, may not have received the response.
      const isAnswered = cause.status !== otlpStatuses.error || (span.status === otlpStatuses.error && span.endNs <= cause.endNs);
      if (cause.kind === otlpSpanKinds.client && span.kind === otlpSpanKinds.server && span.endNs >= span.startNs && isAnswered)
        replies.push(() => draft.message(end, at(cause, cause.endNs), `reply to ${span.name}`));
    }
  }
  for (const addReply of replies) addReply();
  const byService = Map.groupBy(instances.values(), ({ service }) => service);
  const imported = draft.finish(runId, (process) => {
    const { service, instance } = instances.get(process)!;
    return byService.get(service)!.length > 1 ? `${service} ${instance}`.trim() : service;
  });
  const notes = [...imported.notes, ...leftOut(orphans, 'link', 'to a parent span that is not in the file')];
  return { ...imported, notes, startedMs: Number(originNs / 1_000_000n) };
}
