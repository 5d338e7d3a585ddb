// Takes the spans out of a request of OTLP, in the shape of its JSON encoding, and checks their ids and times.

import { otlpSpanKinds, otlpStatuses } from '../otlpCodes.ts';
import { ImportError, quote } from './importError.ts';
import { type JsonObject, objectIn, textIn } from './jsonObjects.ts';

export interface OtlpSpan {
  readonly service: string;
  /** Tells processes of one service apart; may be empty. */
  readonly instance: string;
  readonly traceId: string;
  /** This and the next two are the trace id followed by a span id. */
  readonly key: string;
  readonly parent: string | null;
  readonly links: readonly string[];
  readonly name: string;
  readonly kind: number;
  readonly startNs: bigint;
  /** 0 if it has none. */
  readonly endNs: bigint;
  readonly status: number;
  readonly statusText: string;
  readonly events: readonly { readonly timeNs: bigint; readonly name: string }[];
}

export type Place = () => string;

const base64Digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Null if the object is no request for traces. Also reads what generic protobuf printers, Tempo and Jaeger write. @throws ImportError */
export function spansOfRequest(request: JsonObject, place: Place): readonly OtlpSpan[] | null {
  const resources = fieldOf(request, 'resourceSpans') ?? request.batches ?? fieldOf(objectIn(request.result), 'resourceSpans');
  if (resources === undefined) return null;
  return listIn(resources, place).flatMap((resource) => {
    const attributes = listIn(objectIn(resource.resource).attributes, place);
    const attribute = (name: string): string => textIn(Object.values(objectIn(attributes.find(({ key }) => key === name)?.value))[0]);
    const service = attribute('service.name') || 'unknown service';
    const instance = attribute('service.instance.id') || `${attribute('host.name')} ${attribute('process.pid')}`.trim();
    return listIn(fieldOf(resource, 'scopeSpans') ?? fieldOf(resource, 'instrumentationLibrarySpans'), place)
      .flatMap(({ spans }) => listIn(spans, place))
      .map((span) => ({ service, instance, ...readSpan(span, placeOfSpan(place, span.name)) }));
  });
}

export function placeOfSpan(place: Place, name: unknown): Place {
  return () => `${place() && `${place()}, `}span ${quote(name)}`;
}

function readSpan(span: JsonObject, place: Place): Omit<OtlpSpan, 'service' | 'instance'> {
  const traceId = idIn(span, 'traceId', 32, place);
  const status = objectIn(span.status);
  const startNs = timeIn(span, 'startTimeUnixNano', place);
  if (startNs === 0n) throw new ImportError(place(), 'a startTimeUnixNano', 'none');
  return {
    traceId,
    key: traceId + idIn(span, 'spanId', 16, place),
    parent: /^0*$/.test(textIn(fieldOf(span, 'parentSpanId'))) ? null : traceId + idIn(span, 'parentSpanId', 16, place),
    links: listIn(span.links, place)
      .filter((link) => fieldOf(link, 'spanId'))
      .map((link) => idIn(link, 'traceId', 32, place) + idIn(link, 'spanId', 16, place)),
    name: textIn(span.name),
    kind: codeIn(span.kind, otlpSpanKinds),
    startNs,
    endNs: timeIn(span, 'endTimeUnixNano', place),
    status: codeIn(status.code, otlpStatuses),
    statusText: textIn(status.message),
    events: listIn(span.events, place).map((each) => ({ timeNs: timeIn(each, 'timeUnixNano', place) || startNs, name: textIn(each.name) })),
  };
}

function fieldOf(object: JsonObject, name: string): unknown {
  return object[name] ?? object[name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)];
}

export function listIn(value: unknown, place: Place): readonly JsonObject[] {
  if (Array.isArray(value ?? [])) return ((value ?? []) as readonly unknown[]).map(objectIn);
  throw new ImportError(place(), 'a list', quote(value));
}

/** A number, or a name such as `SPAN_KIND_SERVER`. */
export function codeIn(value: unknown, codes: Readonly<Record<string, number>>): number {
  return Number(textIn(value)) || Number(codes[textIn(value).split('_').at(-1)!.toLowerCase()]) || 0;
}

function idIn(object: JsonObject, name: string, digits: number, place: Place): string {
  const text = textIn(fieldOf(object, name));
  if (text.length === digits && /^[\da-f]+$/i.test(text)) return text.toLowerCase();
  if (text.length !== Math.ceil(digits / 6) * 4 || !/^[A-Za-z\d+/]+={1,2}$/.test(text))
    throw new ImportError(place(), `${digits} hexadecimal digits as ${name}`, quote(fieldOf(object, name)));
  const bits = [...text.replaceAll('=', '')].map((sign) => base64Digits.indexOf(sign).toString(2).padStart(6, '0')).join('');
  const hex = BigInt(`0b${bits.slice(0, 4 * digits)}`).toString(16);
  return hex.padStart(digits, '0');
}

function timeIn(object: JsonObject, name: string, place: Place): bigint {
  const text = textIn(fieldOf(object, name) ?? 0);
  if (/^\d{1,20}$/.test(text)) return BigInt(text);
  throw new ImportError(place(), `nanoseconds since 1970 as ${name}`, quote(fieldOf(object, name)));
}

/** Jaeger and Zipkin may omit the zeros at the start of an id. */
export function paddedIdIn(object: JsonObject, name: string, digits: number, place: Place): string {
  const text = textIn(object[name]);
  if (text.length <= digits && /^[\da-f]+$/i.test(text)) return text.toLowerCase().padStart(digits, '0');
  throw new ImportError(place(), `up to ${digits} hexadecimal digits as ${name}`, quote(object[name]));
}

/** Returns nanoseconds. */
export function microsecondsIn(object: JsonObject, name: string, place: Place): bigint {
  const { 1: whole, 2: fraction = '' } = /^(\d{1,16})(?:\.(\d+))?$/.exec(textIn(object[name])) ?? [];
  if (whole !== undefined) return BigInt(whole + fraction.padEnd(3, '0').slice(0, 3));
  throw new ImportError(place(), `microseconds as ${name}`, quote(object[name]));
}
