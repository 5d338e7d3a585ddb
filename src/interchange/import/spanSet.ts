// Converts the spans of distributed traces. Each instance of a service becomes a node, and a span whose parent is in another one a message.

import { activityCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { otlpSpanKinds, otlpStatuses } from '../otlpCodes.ts';
import { checkCount, importLimits, leftOut } from './importError.ts';
import type { OtlpSpan } from './otlpSpans.ts';
import type { Imported } from './threadWriter.ts';
import { type Moment, TimedDraft } from './timedDraft.ts';

/** Keeps one copy of each span. Different spans can share an id, as a call and its server, or the receives of one message, do in Zipkin. */
export class SpanSet {
  readonly #spans = new Map<string, OtlpSpan>();
  #repeated = 0;

  get isEmpty(): boolean {
    return this.#spans.size === 0;
  }

  /** @throws ImportError */
  add(span: OtlpSpan): void {
    const identity = [span.key, processOf(span), span.kind, span.startNs].join('\n');
    if (this.#spans.has(identity)) this.#repeated++;
    else checkCount(this.#spans.set(identity, span).size, importLimits.events, 'spans');
  }

  /** `notes`: those of the reader. @throws ImportError */
  convert(runId: string, notes: readonly string[]): Imported {
    const imported = convertSpans(this.#spans, runId);
    return { ...imported, notes: [...notes, ...imported.notes, ...leftOut(this.#repeated, 'span', 'that the file repeats')] };
  }
}

function processOf({ service, instance }: OtlpSpan): string {
  return `${service}\n${instance}`;
}

/** `sorted`: by their starts. The function returns the parent of a span, and the spans that it links to; undefined for a missing parent. */
function createCauseFinder(sorted: readonly OtlpSpan[]): (span: OtlpSpan) => readonly [parent: OtlpSpan | undefined, ...OtlpSpan[]] {
  const isSending = ({ kind }: OtlpSpan): boolean => kind === otlpSpanKinds.client || kind === otlpSpanKinds.producer;
  const isReceiving = ({ kind }: OtlpSpan): boolean => kind === otlpSpanKinds.server || kind === otlpSpanKinds.consumer;
  const byId = Map.groupBy(sorted, ({ key }) => key);
  const sharing = sorted.filter(({ key }) => byId.get(key)!.length > 1);
  const sendersById = Map.groupBy(sharing.filter(isSending), ({ key }) => key);
  const byProcess = Map.groupBy(sharing, (span) => `${span.key}\n${processOf(span)}`);
  const lastStarted = (spans: readonly OtlpSpan[] | undefined, { startNs }: OtlpSpan): OtlpSpan | undefined =>
    spans?.[Math.max(0, countBefore(spans.length, (at) => spans[at].startNs <= startNs) - 1)];
  const find = (key: string | null, child: OtlpSpan): OtlpSpan | undefined =>
    lastStarted(byProcess.get(`${key}\n${processOf(child)}`), child) ?? byId.get(key ?? '')?.[0];

  return (span) => {
    const sender = isReceiving(span) ? lastStarted(sendersById.get(span.key), span) : undefined;
    // Only the links of a consumer are known to stand for messages.
    const links = span.kind === otlpSpanKinds.consumer ? span.links.flatMap((key) => find(key, span) ?? []) : [];
    return [sender ?? find(span.parent, span), ...links];
  };
}

function convertSpans(spans: ReadonlyMap<string, OtlpSpan>, runId: string): Imported {
  const sorted = [...spans.values()].sort((a, b) => Number(a.startNs - b.startNs));
  const originNs = sorted[0]?.startNs ?? 0n;
  const draft = new TimedDraft();
  const instances = new Map<string, OtlpSpan>();
  const at = (span: OtlpSpan, timeNs: bigint): Moment => {
    const process = processOf(span);
    instances.set(process, span);
    return { thread: draft.threadOf(process, ''), timeNs: Number(timeNs - originNs) };
  };
  const causesOf = createCauseFinder(sorted);
  let orphans = 0;
  const replies: (() => void)[] = [];
  for (const span of sorted) {
    const [start, end] = [at(span, span.startNs), at(span, span.endNs)];
    const outcome = span.status === otlpStatuses.error ? 'failed' : span.status === otlpStatuses.ok ? 'succeeded' : 'unknown';
    draft.span(start, end.timeNs, span.name, { outcome: activityCode[outcome], detail: span.statusText, traceId: span.traceId });
    for (const { timeNs, name } of span.events) draft.mark(at(span, timeNs), name);
    const causes = causesOf(span);
    if (span.parent !== null && causes[0] === undefined) orphans++;
    for (const cause of new Set(causes)) {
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
