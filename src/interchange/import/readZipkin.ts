// Imports the JSON of version 2 of Zipkin, by converting its spans into those of OTLP.

import { otlpSpanKinds, otlpStatuses } from '../otlpCodes.ts';
import { checkCount, ImportError, importLimits, leftOut } from './importError.ts';
import { type JsonObject, objectIn, textIn, visitAllObjects } from './jsonObjects.ts';
import { codeIn, listIn, microsecondsIn, type OtlpSpan, type Place, paddedIdIn, placeOfSpan } from './otlpSpans.ts';
import { SpanSet } from './spanSet.ts';
import type { Imported } from './threadWriter.ts';

/** `text`: a list of spans, or a list of such lists. @throws ImportError */
export function readZipkin(text: string, runId: string): Imported {
  const found: OtlpSpan[] = [];
  const notes = visitAllObjects(text, (span, place) => {
    checkCount(found.push(readSpan(span, placeOfSpan(place, span.name))), importLimits.events, 'spans');
  });
  const { timed, untimed } = joinParts(found);
  if (timed.length === 0 && untimed > 0) throw new ImportError('', 'a span with a timestamp', `${untimed} without one`);
  const spans = new SpanSet();
  for (const span of withInstances(timed)) spans.add(span);
  return spans.convert(runId, [...notes, ...leftOut(untimed, 'span', 'without a timestamp')]);
}

/** A service can report further fields of a span later, in a record without a timestamp. `untimed` counts those without a span. */
function joinParts(records: readonly OtlpSpan[]): { readonly timed: readonly OtlpSpan[]; readonly untimed: number } {
  const keyOf = ({ key, service }: OtlpSpan): string => `${key}\n${service}`;
  const isPart = ({ startNs }: OtlpSpan): boolean => startNs === 0n;
  const partsOf = Map.groupBy(records.filter(isPart), keyOf);
  const timed = records
    .filter((record) => !isPart(record))
    .map((span) => {
      const parts = [span, ...(partsOf.get(keyOf(span)) ?? [])];
      partsOf.delete(keyOf(span));
      const { status, statusText } =
        parts.find((part) => part.status === otlpStatuses.error) ?? parts.find((part) => part.status !== 0) ?? span;
      const firstOf = <Field extends 'name' | 'kind'>(field: Field): OtlpSpan[Field] => (parts.find((part) => part[field]) ?? span)[field];
      // Without a timestamp, the end of a part is its duration.
      const lasting = parts.find((part) => part.endNs > 0n);
      const endNs = lasting === undefined ? 0n : span.startNs + lasting.endNs - lasting.startNs;
      return {
        ...span,
        name: firstOf('name'),
        kind: firstOf('kind'),
        endNs,
        status,
        statusText,
        events: parts.flatMap(({ events }) => events),
      };
    });
  return { timed, untimed: [...partsOf.values()].flat().length };
}

function readSpan(span: JsonObject, place: Place): OtlpSpan {
  if (listIn(span.annotations, place).some((each) => 'endpoint' in each) && span.localEndpoint === undefined)
    throw new ImportError(place(), 'a span of version 2', 'one of version 1 of Zipkin; download them from /api/v2');
  const [endpoint, tags] = [objectIn(span.localEndpoint), objectIn(span.tags)];
  const traceId = paddedIdIn(span, 'traceId', 32, place);
  const startNs = span.timestamp == null ? 0n : microsecondsIn(span, 'timestamp', place);
  const hasFailed = 'error' in tags && String(tags.error) !== 'false';
  return {
    service: textIn(endpoint.serviceName) || 'unknown service',
    instance: textIn(endpoint.ipv4 ?? endpoint.ipv6),
    traceId,
    key: traceId + paddedIdIn(span, 'id', 16, place),
    parent: /^0*$/.test(textIn(span.parentId)) ? null : traceId + paddedIdIn(span, 'parentId', 16, place),
    links: [],
    name: textIn(span.name),
    kind: codeIn(span.kind, otlpSpanKinds) || (span.shared === true ? otlpSpanKinds.server : 0),
    startNs,
    endNs: span.duration == null ? 0n : startNs + microsecondsIn(span, 'duration', place),
    status: hasFailed ? otlpStatuses.error : codeIn(tags['otel.status_code'], otlpStatuses),
    statusText: hasFailed && tags.error !== 'true' ? textIn(tags.error) : '',
    events: listIn(span.annotations, place).map((each) => ({ timeNs: microsecondsIn(each, 'timestamp', place), name: textIn(each.value) })),
  };
}

/** An address is optional in each span, so it tells instances apart only if a service has several. */
function withInstances(spans: readonly OtlpSpan[]): readonly OtlpSpan[] {
  return [...Map.groupBy(spans, ({ service }) => service).values()].flatMap((own) =>
    new Set(own.map(({ instance }) => instance).filter(Boolean)).size > 1 ? own : own.map((span) => ({ ...span, instance: '' })),
  );
}
