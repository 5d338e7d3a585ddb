// The import of the JSON of Jaeger and Zipkin, and the refusal of other JSON.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ImportError } from '../../../src/interchange/import/importError.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { activityOutcomes } from '../../../src/model/vocabulary.ts';
import { byEffort } from '../../support/thorough.ts';
import { arrowsOf, imported, marksOf, spansOf } from './otherTools.ts';

const start = 1_750_000_000_000_000;
const call = ['bank → web: reply to pay', 'web → bank: pay'];

function outcomesOf({ spans, strings }: Trace): readonly string[] {
  return Array.from({ length: spans.count }, (_, at) =>
    `${activityOutcomes[spans.outcome[at]!]} ${strings[spans.detail[at]!]}`.trim(),
  ).sort();
}

const tags = (values: object): object[] => Object.entries(values).map(([key, value]) => ({ key, type: typeof value, value }));
const jaegerSpan = (spanID: string, at: number, duration: number, more: object): object => ({
  traceID: 'f3',
  spanID,
  operationName: 'pay',
  startTime: start + at,
  duration,
  references: null,
  ...more,
});
const jaegerTrace = {
  traceID: 'f3',
  spans: [
    jaegerSpan('b', 2, 5, {
      processID: 'p2',
      references: [{ refType: 'CHILD_OF', traceID: '00000000000000f3', spanID: '000000000000000a' }],
      tags: tags({ 'span.kind': 'server', error: true, 'otel.status_description': 'declined' }),
      logs: [{ timestamp: start + 3, fields: tags({ level: 'info', event: 'checked' }) }],
    }),
    jaegerSpan('a', 0, 9, { processID: 'p1', tags: tags({ 'span.kind': 'client', 'otel.status_code': 'OK' }) }),
  ],
  processes: { p1: { serviceName: 'web' }, p2: { serviceName: 'bank' } },
};
const jaeger = JSON.stringify({ data: [jaegerTrace], total: 0, errors: null }, null, 1);

const zipkinSpan = (id: string, serviceName: string, at: number, duration: number, more: object): object => ({
  traceId: 'f3'.repeat(8),
  id: id.repeat(16),
  name: 'pay',
  timestamp: start + at,
  duration,
  localEndpoint: { serviceName },
  ...more,
});
const client = zipkinSpan('a', 'web', 0, 9, { kind: 'CLIENT', tags: { 'otel.status_code': 'OK', ph: '7' } });
const answer = { kind: 'SERVER', tags: { error: 'declined' }, annotations: [{ timestamp: start + 3, value: 'checked' }] };
const server = zipkinSpan('b', 'bank', 2, 5, { ...answer, parentId: 'a'.repeat(16) });
const sharedServer = zipkinSpan('a', 'bank', 2, 5, { ...answer, shared: true });
const zipkin = JSON.stringify([server, client], null, 1);

describe('the import of Jaeger and Zipkin', () => {
  it.each([
    ['Jaeger', 'an answer of its API', jaeger],
    ['Jaeger', 'one trace', JSON.stringify(jaegerTrace)],
    ['Jaeger', 'a list of traces', JSON.stringify([jaegerTrace])],
    ['Zipkin', 'a list of spans', zipkin],
    ['Zipkin', 'a list of traces', JSON.stringify([[client], [server]])],
    ['Zipkin', 'spans that share their id', JSON.stringify([sharedServer, client])],
  ])('reads a call, its outcomes and its marks from %s, as %s', (tool, _, content) => {
    const trace = imported(content);
    expect([arrowsOf(trace), spansOf(trace), marksOf(trace), outcomesOf(trace)]).toEqual([
      call,
      ['pay 0–9000', 'pay 2000–7000'],
      ['bank: checked'],
      ['failed declined', 'succeeded'],
    ]);
    expect(trace.header.startedAt).toBe('2025-06-15T15:06:40.000Z');
    expect(trace.header.imported).toEqual({ format: 'otlp', file: 'file', notes: [`The spans were converted to OTLP from ${tool} JSON.`] });
    expect(trace.header.gaps).toEqual([expect.stringContaining(`Imported from file (${tool} JSON).`)]);
  });

  it('keeps each receive of a message although they share an id, and drops only a copy', () => {
    const producer = zipkinSpan('a', 'web', 0, 1, { kind: 'PRODUCER' });
    const receive = (service: string, at: number) => zipkinSpan('b', service, at, 3, { kind: 'CONSUMER', parentId: 'a'.repeat(16) });
    const child = zipkinSpan('c', 'post', 21, 1, { parentId: 'b'.repeat(16) });
    const trace = imported(
      JSON.stringify([producer, receive('bank', 5), receive('bank', 10), receive('post', 20), receive('post', 20), child]),
    );
    expect(arrowsOf(trace)).toEqual(['web → bank: pay', 'web → bank: pay', 'web → post: pay']);
    expect([spansOf(trace).length, trace.header.gaps.at(-1)]).toEqual([5, 'The import left out 1 span that the file repeats.']);
  });

  it('gives the children of a shared span to its server, also if only some have an address', () => {
    const child = zipkinSpan('c', 'bank', 3, 1, { parentId: 'a'.repeat(16), localEndpoint: { serviceName: 'bank', ipv4: '10.0.0.2' } });
    expect(arrowsOf(imported(JSON.stringify([client, sharedServer, child])))).toEqual(call);
  });

  it.each([
    [JSON.stringify([client, server, { ...client, id: 'c'.repeat(16), timestamp: undefined }]), /1 span without a timestamp/],
    [`# From the UI\n${jaeger}`, /lines that are not JSON objects \(1\), first line 1/],
    [zipkin.slice(0, -1), /cut off/],
  ])('says what file %# lacks', (content, note) => {
    expect(imported(content).header.gaps.at(-1)).toMatch(note);
  });

  it.each([
    [jaeger.replace('"duration": 5', '"duration": "5ms"'), /^line 1, span "pay": expected microseconds as duration, found "5ms"/],
    [zipkin.replace('"id": "b', '"id": "x'), /^line 2, span "pay": expected up to 16 hexadecimal digits as id/],
    ['{"data":null,"total":0,"errors":[{"code":404,"msg":"trace not found"}]}', /found the error "trace not found" of Jaeger/],
    [jaeger.replace(`${start}`, '0'), /^line 1, span "pay": expected a startTime, found 0/],
    [jaeger.replace('"spans": [', '"spans": [null,'), /^line 1: expected a span, found an item without fields/],
    [
      zipkin.replaceAll('"timestamp"', '"time"').replaceAll('"annotations"', '"notes"'),
      /expected a span with a timestamp, found \d+ without one/,
    ],
  ])('refuses wrong file %# with the place and the cause', (content, error) => {
    expect(() => imported(content)).toThrow(error);
  });

  it('gives a readable trace or an import error for a damaged file', async () => {
    const edits = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...Buffer.from('0129-e.[]{}",\n'))), { maxLength: 3 });
    const property = fc.property(fc.constantFrom(jaeger, zipkin), edits, (sample, changes) => {
      const bytes = Buffer.from(sample);
      for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
      let trace: Trace;
      try {
        trace = imported(bytes);
      } catch (error) {
        return void expect(error).toBeInstanceOf(ImportError);
      }
      expect(trace.header.hasUnreadRecords).toBe(false);
    });
    await fc.assert(property, { numRuns: byEffort(100, 200) });
  });
});

describe('the import of other JSON', () => {
  it.each([
    [{ nodes: [{ id: 1 }], startTime: 5, endTime: 9 }, 'a CPU profile of V8; open it in VS Code or in Chrome DevTools'],
    [{ snapshot: { meta: {} }, nodes: [] }, 'a heap snapshot of V8; open it in Chrome DevTools'],
    [{ log: { version: '1.2', entries: [] } }, 'an HTTP Archive (HAR)'],
    [{ resourceLogs: [] }, 'OTLP logs without spans'],
    [[{ traceId: 'a', id: 'a', binaryAnnotations: [] }], 'spans of version 1 of Zipkin; download them from /api/v2'],
    [{ name: 'a": b', scripts: { nodes: 1 } }, 'JSON with the fields ["name","scripts"]'],
    [[], 'empty JSON'],
  ])('refuses %j by its name, without advice about parsers', (content, found) => {
    const expected = 'OTLP spans, the JSON of Jaeger, Zipkin or Chrome, or a log with vector clocks';
    expect(() => imported(JSON.stringify(content, null, 1))).toThrow(new ImportError('', expected, found));
  });
});

describe('parts of a download', () => {
  it('adds a later record of Zipkin without a timestamp to its span', () => {
    const { tags, annotations, ...first } = server as Record<string, unknown>;
    const later = { traceId: first.traceId, id: first.id, localEndpoint: first.localEndpoint, tags, annotations };
    const [parts, whole] = [imported(JSON.stringify([first, client, later])), imported(zipkin)];
    expect([outcomesOf(parts), marksOf(parts), parts.header.gaps]).toEqual([outcomesOf(whole), marksOf(whole), whole.header.gaps]);
  });

  it('takes the name, the kind and the duration from such a record if the span lacks them', () => {
    const { traceId, id, parentId, timestamp, localEndpoint, ...rest } = server as Record<string, unknown>;
    const first = { traceId, id, parentId, localEndpoint };
    const parts = imported(JSON.stringify([client, { ...first, timestamp }, { ...first, ...rest }]));
    const whole = imported(JSON.stringify([client, server]));
    expect([spansOf(parts), outcomesOf(parts), arrowsOf(parts)]).toEqual([spansOf(whole), outcomesOf(whole), arrowsOf(whole)]);
  });

  it('refuses version 1 of Zipkin also without binary annotations', () => {
    const annotations = [{ timestamp: start, value: 'cs', endpoint: { serviceName: 'web' } }];
    expect(() => imported(JSON.stringify([{ ...client, localEndpoint: undefined, annotations }]))).toThrow(/version 1 of Zipkin/);
  });

  it('says that Jaeger has not delivered a trace', () => {
    const partial = JSON.stringify({ data: [jaegerTrace], errors: [{ code: 404, msg: 'trace not found' }] });
    expect(imported(partial).header.gaps.at(-1)).toMatch(/1 trace .*Jaeger/);
  });
});
