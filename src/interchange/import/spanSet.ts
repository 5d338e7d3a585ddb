// Converts the spans of distributed traces. Each instance of a service becomes a node, and a span whose parent is in another one a message.

import { activityCode } from '../../model/codes.ts';
import { otlpSpanKinds, otlpStatuses } from '../otlpCodes.ts';
import { checkCount, importLimits, leftOut } from './importError.ts';
import type { OtlpSpan } from './otlpSpans.ts';
import type { Imported } from './threadWriter.ts';
import { type Moment, TimedDraft } from './timedDraft.ts';

/** Keeps the first span with each id. */
export class SpanSet {
  readonly #spans = new Map<string, OtlpSpan>();
  #repeated = 0;

  get isEmpty(): boolean {
    return this.#spans.size === 0;
  }

  /** @throws ImportError */
  add(span: OtlpSpan): void {
    if (this.#spans.has(span.key)) this.#repeated++;
    else checkCount(this.#spans.set(span.key, span).size, importLimits.events, 'spans');
  }

  /** `notes`: those of the reader. @throws ImportError */
  convert(runId: string, notes: readonly string[]): Imported {
    const imported = convertSpans(this.#spans, runId);
    return { ...imported, notes: [...notes, ...imported.notes, ...leftOut(this.#repeated, 'span', 'with a repeated id')] };
  }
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
      if (
        cause.kind === otlpSpanKinds.client &&
        span.kind === otlpSpanKinds.server &&
        span.endNs >= span.startNs &&
        cause.endNs > 0n &&
        isAnswered
      )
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
