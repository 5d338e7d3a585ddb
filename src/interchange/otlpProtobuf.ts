// Converts between the protobuf encoding of OTLP and the shape of its JSON encoding, for the fields that are imported or exported.

import protobuf from 'protobufjs';
import { ImportError } from './import/importError.ts';
import type { JsonObject } from './import/jsonObjects.ts';

/** The field numbers are those of opentelemetry-proto. No message contains itself, which limits the nesting. */
const { root } = protobuf.parse(`syntax = "proto3";
  message Request { repeated ResourceSpans resourceSpans = 1; }
  message ResourceSpans { Resource resource = 1; repeated ScopeSpans scopeSpans = 2; }
  message Resource { repeated Attribute attributes = 1; }
  message ScopeSpans { Scope scope = 1; repeated Span spans = 2; }
  message Scope { string name = 1; }
  message Span {
    bytes traceId = 1; bytes spanId = 2; bytes parentSpanId = 4; string name = 5; int32 kind = 6;
    fixed64 startTimeUnixNano = 7; fixed64 endTimeUnixNano = 8;
    repeated Attribute attributes = 9; repeated Event events = 11; repeated Link links = 13; Status status = 15;
  }
  message Attribute { string key = 1; Value value = 2; }
  message Value { optional string stringValue = 1; optional int64 intValue = 3; }
  message Event { fixed64 timeUnixNano = 1; string name = 2; repeated Attribute attributes = 3; }
  message Link { bytes traceId = 1; bytes spanId = 2; }
  message Status { string message = 2; int32 code = 3; }
  message Response { PartialSuccess partialSuccess = 1; }
  message PartialSuccess { int64 rejectedSpans = 1; string errorMessage = 2; }
`);

/** Skips unknown fields, and returns ids in base64. `offset` is that of `bytes` in their file. @throws ImportError */
export function decodeProtobuf(bytes: Uint8Array, message: 'Request' | 'Response' | 'Status', offset = 0): JsonObject {
  const type = root.lookupType(message);
  const reader = protobuf.Reader.create(bytes);
  try {
    return type.toObject(type.decode(reader), { longs: String, bytes: String });
  } catch {
    throw new ImportError(`byte ${offset + reader.pos}`, 'a field of OTLP traces', 'other bytes', 'the file may be cut off');
  }
}

/** In `request`, the fields whose names end in `Id` have hexadecimal digits. */
export function encodeRequest(request: JsonObject): Uint8Array {
  const readId = (name: string, value: string): unknown =>
    name.endsWith('Id') ? value.match(/../g)?.map((pair) => Number.parseInt(pair, 16)) : value;
  const type = root.lookupType('Request');
  return type.encode(type.fromObject(JSON.parse(JSON.stringify(request), readId))).finish();
}
