// Converts between the protobuf encoding of OTLP and the shape of its JSON encoding, for the fields that are imported or exported.

import protobuf from 'protobufjs';
import { ImportError } from './import/importError.ts';
import type { JsonObject } from './import/jsonObjects.ts';

/**
 * The field numbers are those of opentelemetry-proto. No message contains itself, which limits the nesting. Unlike proto3, proto2 accepts
 * a string that is cut within a character.
 */
const { root } = protobuf.parse(`syntax = "proto2";
  message Request { repeated ResourceSpans resourceSpans = 1; }
  message ResourceSpans { optional Resource resource = 1; repeated ScopeSpans scopeSpans = 2; }
  message Resource { repeated Attribute attributes = 1; }
  message ScopeSpans { optional Scope scope = 1; repeated Span spans = 2; }
  message Scope { optional string name = 1; }
  message Span {
    optional bytes traceId = 1; optional bytes spanId = 2; optional bytes parentSpanId = 4;
    optional string name = 5; optional int32 kind = 6;
    optional fixed64 startTimeUnixNano = 7; optional fixed64 endTimeUnixNano = 8;
    repeated Attribute attributes = 9; repeated Event events = 11; repeated Link links = 13; optional Status status = 15;
  }
  message Attribute { optional string key = 1; optional Value value = 2; }
  message Value { optional string stringValue = 1; optional int64 intValue = 3; }
  message Event { optional fixed64 timeUnixNano = 1; optional string name = 2; repeated Attribute attributes = 3; }
  message Link { optional bytes traceId = 1; optional bytes spanId = 2; }
  message Status { optional string message = 2; optional int32 code = 3; }
  message Response { optional PartialSuccess partialSuccess = 1; }
  message PartialSuccess { optional int64 rejectedSpans = 1; optional string errorMessage = 2; }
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
