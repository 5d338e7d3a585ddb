// Tells the format of another tool's file from its content, and names the JSON formats that can't be imported.

import type { FileFormat } from '../../model/stored/imported.ts';
import { forAudience } from '../../model/texts/audience.ts';
import { ImportError, quote } from './importError.ts';
import { firstFields } from './jsonObjects.ts';

const expected = 'OTLP spans, the JSON of Jaeger, Zipkin or Chrome, or a log with vector clocks';

/** Each is recognized by fields of its first object. */
const otherFormats: readonly (readonly [fields: string, name: string, advice?: string])[] = [
  ['nodes startTime', 'a CPU profile of V8', 'open it in VS Code or in Chrome DevTools'],
  ['head samples', 'a heap profile of V8', 'open it in VS Code or in Chrome DevTools'],
  ['snapshot nodes', 'a heap snapshot of V8', 'open it in Chrome DevTools'],
  ['header javascriptStack', 'a diagnostic report of Node.js'],
  ['meta threads', 'a profile of the Firefox Profiler'],
  ['shared profiles', 'a profile of speedscope'],
  ['constants events', 'a network log of Chrome'],
  ['resourceLogs', 'OTLP logs without spans'],
  ['resourceMetrics', 'OTLP metrics without spans'],
  ['traceId binaryAnnotations', 'spans of version 1 of Zipkin', 'download them from /api/v2'],
  ['Traces UnprocessedTraceIds', 'traces of AWS X-Ray'],
  ['version runs', 'a SARIF report'],
  ['type startedAt clockErrorNs', 'the NDJSON export of a trace', 'open the .ctrace file itself'],
];

/** O(length). @throws ImportError for a known format that can't be imported */
export function detectFormat(text: string): FileFormat {
  // The text of a logged event can contain any of these names, but such a log does not start like JSON.
  const startsLikeJson = /^\s*(?:(?:\[\s*){0,2}\{\s*"|\[\s*[{\]])/.test(text);
  const isLog = !startsLikeJson && /^\S+ \{".*\d\} *$/m.test(text.slice(0, 1 << 16));
  // A copied text can start with a comment, or with the fence of a code block.
  const fields = startsLikeJson || (!isLog && /^[^\n{]*\n\s*(?:\[\s*){0,2}\{\s*"/.test(text)) ? firstFields(text) : [];
  const has = (names: string): boolean => names.split(' ').every((name) => fields.includes(name));
  if (has('traceID spans') || has('data errors total') || (has('data') && /"spanID"\s*:/.test(text))) return 'jaeger';
  if (has('traceId id') && !has('binaryAnnotations') && !has('ph')) return 'zipkin';
  const name = (startsLikeJson ? /"(resource_?[Ss]pans|batches|traceEvents|ph)"\s*:/ : /^\{"(resourceSpans|traceEvents)":/m).exec(
    text,
  )?.[1];
  if (name !== undefined && !isLog) return name === 'traceEvents' || name === 'ph' ? 'chrome' : 'otlp';
  const other = otherFormats.find(([names]) => has(names));
  if (other !== undefined) throw new ImportError('', expected, other[1], other[2]);
  if (String(fields) === 'log' && /"entries"\s*:/.test(text)) throw new ImportError('', expected, 'an HTTP Archive (HAR)');
  return 'shiviz';
}

/** The error for a text that has proved to be no log either. Undefined unless it is JSON. */
export function refuseUnknownJson(text: string): ImportError | undefined {
  if (/^\s*(?:\[\s*\]|\{\s*\})\s*$/.test(text)) return new ImportError('', expected, 'empty JSON');
  if (!/^\s*(?:\[\s*){0,2}\{\s*"/.test(text)) return undefined;
  const advice = /\}\n\{/.test(text)
    ? forAudience({ terminal: 'if its lines have vector clocks, give --parser', editor: 'if its lines have vector clocks, give a parser' })
    : '';
  return new ImportError('', expected, `JSON with the fields ${quote(firstFields(text))}`, advice);
}
