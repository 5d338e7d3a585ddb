// Imports the JSON that the UI and the query API of Jaeger return, by converting its spans into those of OTLP.

import { otlpSpanKinds, otlpStatuses } from '../otlpCodes.ts';
import { ImportError, leftOut, quote } from './importError.ts';
import { type JsonObject, objectIn, textIn, visitAllObjects } from './jsonObjects.ts';
import { codeIn, listIn, microsecondsIn, type OtlpSpan, type Place, paddedIdIn, placeOfSpan } from './otlpSpans.ts';
import { SpanSet } from './spanSet.ts';
import type { Imported } from './threadWriter.ts';

/** `text`: answers with traces in their field `data`, or the traces themselves. @throws ImportError */
export function readJaeger(text: string, runId: string): Imported {
  const spans = new SpanSet();
  let failed = 0;
  const notes = visitAllObjects(text, (object, place) => {
    const [error] = listIn(object.errors, place);
    const traces = 'data' in object ? listIn(object.data, place) : [object];
    if (error !== undefined && traces.length === 0) throw new ImportError(place(), 'a trace', `the error ${quote(error.msg)} of Jaeger`);
    failed += listIn(object.errors, place).length;
    for (const trace of traces) {
      if (!('spans' in trace)) throw new ImportError(place(), 'a trace with the field "spans"', quote(Object.keys(trace)));
      for (const span of listIn(trace.spans, place)) {
        if (Object.keys(span).length === 0) throw new ImportError(place(), 'a span', 'an item without fields');
        spans.add(readSpan(span, trace, placeOfSpan(place, span.operationName)));
      }
    }
  });
  return spans.convert(runId, [...notes, ...leftOut(failed, 'trace', 'for which Jaeger has reported an error')]);
}

function readSpan(span: JsonObject, trace: JsonObject, place: Place): OtlpSpan {
  const process = objectIn(span.process ?? objectIn(trace.processes)[textIn(span.processID)]);
  const [tags, origin] = [tagsIn(span.tags, place), tagsIn(process.tags, place)];
  const traceId = paddedIdIn(span, 'traceID', 32, place);
  const startNs = microsecondsIn(span, 'startTime', place);
  if (startNs === 0n) throw new ImportError(place(), 'a startTime', '0');
  const status = tags('error') === 'true' ? otlpStatuses.error : codeIn(tags('otel.status_code'), otlpStatuses);
  return {
    service: textIn(process.serviceName) || 'unknown service',
    instance: origin('service.instance.id') || `${origin('host.name') || origin('hostname')} ${origin('process.pid')}`.trim(),
    traceId,
    key: traceId + paddedIdIn(span, 'spanID', 16, place),
    ...causesOf(span, traceId, place),
    name: textIn(span.operationName),
    kind: codeIn(tags('span.kind'), otlpSpanKinds),
    startNs,
    endNs: startNs + microsecondsIn(span, 'duration', place),
    status,
    statusText: tags('otel.status_description'),
    events: listIn(span.logs, place).map((log) => {
      const fields = tagsIn(log.fields, place);
      return { timeNs: microsecondsIn(log, 'timestamp', place), name: fields('event') || fields('message') || 'log' };
    }),
  };
}

/** The parent is the first span of the same trace that this one is a child of, or else follows from. */
function causesOf(span: JsonObject, traceId: string, place: Place): Pick<OtlpSpan, 'parent' | 'links'> {
  const references = listIn(span.references, place).map((each) => ({
    isChild: each.refType === 'CHILD_OF',
    key: paddedIdIn(each, 'traceID', 32, place) + paddedIdIn(each, 'spanID', 16, place),
  }));
  const own = references.filter(({ key }) => key.startsWith(traceId));
  const named = /^0*$/.test(textIn(span.parentSpanID)) ? undefined : traceId + paddedIdIn(span, 'parentSpanID', 16, place);
  return { parent: own.find(({ isChild }) => isChild)?.key ?? named ?? own[0]?.key ?? null, links: references.map(({ key }) => key) };
}

/** Returns a function that gives the value of a tag; empty if there is none. */
function tagsIn(value: unknown, place: Place): (name: string) => string {
  const tags = listIn(value, place);
  return (name) => {
    const found = tags.find(({ key }) => key === name)?.value;
    return typeof found === 'boolean' ? String(found) : textIn(found);
  };
}
