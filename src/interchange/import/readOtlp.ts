// Imports OTLP, as JSON or protobuf.

import { decodeProtobuf } from '../otlpProtobuf.ts';
import { ImportError, leftOut, quote } from './importError.ts';
import { type JsonObject, visitObjects } from './jsonObjects.ts';
import { spansOfRequest } from './otlpSpans.ts';
import { SpanSet } from './spanSet.ts';
import type { Imported } from './threadWriter.ts';

type Visit = (request: JsonObject, place: () => string) => void;

/** `content`: JSON or JSON Lines as a text, or protobuf as bytes. @throws ImportError */
export function readOtlp(content: string | Uint8Array, runId: string): Imported {
  const spans = new SpanSet();
  let [others, firstOther] = [0, undefined as ImportError | undefined];
  const visit: Visit = (request, place) => {
    const found = spansOfRequest(request, place);
    if (found === null && others++ === 0) firstOther = new ImportError(place(), 'the field "resourceSpans"', quote(Object.keys(request)));
    for (const span of found ?? []) spans.add(span);
  };
  const notes =
    typeof content === 'string'
      ? visitObjects(content, /^\s*\[(?=\s*\{)/.exec(content)?.[0].length ?? 0, visit)
      : visitMessages(content, visit);
  if (spans.isEmpty && firstOther !== undefined) throw firstOther;
  return spans.convert(runId, [...notes, ...leftOut(others, 'object', 'without spans, such as logs and metrics')]);
}

/** One request, or several that each follow their length, as the file exporter of the collector writes them. */
function visitMessages(bytes: Uint8Array, visit: Visit): readonly string[] {
  if (bytes[0] === 0x0a) {
    visit(decodeProtobuf(bytes, 'Request'), () => '');
    return [];
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 > bytes.length ? Infinity : at + 4 + view.getUint32(at);
    if (end > bytes.length && at === 0) throw new ImportError('byte 0', 'a text, or OTLP as protobuf', 'other bytes, or a cut-off request');
    if (end > bytes.length) return [`The file is cut off. The import left out the request that starts at byte ${at}.`];
    visit(decodeProtobuf(bytes.subarray(at + 4, end), 'Request', at + 4), () => `byte ${at}`);
    at = end;
  }
  return [];
}
