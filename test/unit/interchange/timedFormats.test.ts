// The import and export of Chrome JSON and OTLP.

import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { batchesOf, exportChrome, exportOtlp, exportShiviz } from '../../../src/cli/formats/bundle.ts';
import { ImportError } from '../../../src/interchange/import/importError.ts';
import { encodeRequest } from '../../../src/interchange/otlpProtobuf.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { byEffort } from '../../support/thorough.ts';
import { arrowsOf, everything, imported, marksOf, spansOf } from './otherTools.ts';

const chromeEvents = [
  { ph: 'M', pid: 1, tid: 1, name: 'process_name', args: { name: 'ui' } },
  { ph: 'f', pid: 2, tid: 1, ts: 104, name: 'job', cat: 'c', id: 7 },
  { ph: 'X', pid: 1, tid: 1, ts: 100, dur: 5, name: 'load "}' },
  { ph: 's', pid: 1, tid: 1, ts: 101, name: 'job', cat: 'c', id: 7 },
  { ph: 'B', pid: 2, tid: 1, ts: 104, name: 'work' },
  { ph: 'E', pid: 2, tid: 1, ts: 106 },
  { ph: 'i', pid: 2, tid: 1, ts: 107, name: 'idle' },
];
const chrome = JSON.stringify({ traceEvents: chromeEvents }, null, 1);

function resource(service: string, span: object): object {
  const attributes = [{ key: 'service.name', value: { stringValue: service } }];
  return { resource: { attributes }, scopeSpans: [{ spans: [{ traceId: 'ab'.repeat(16), name: 'GET /cart', ...span }] }] };
}
const during = (from: number, to: number): object => ({
  startTimeUnixNano: `17000000000000000${from}`,
  endTimeUnixNano: `17000000000000000${to}`,
});
const client = resource('web', { spanId: '01'.repeat(8), kind: 3, ...during(10, 50) });
const server = resource('cart', { spanId: '02'.repeat(8), parentSpanId: '01'.repeat(8), kind: 2, ...during(21, 43) });
const request = { resourceSpans: [server, client] };
const protobuf = Buffer.from(encodeRequest(request));
function withInvalidString() {
  const bytes = Buffer.from(encodeRequest({ resourceSpans: [server, client, { resource: resource('QQQ', {}).resource }] }));
  bytes[bytes.indexOf('QQQ') + 2] = 0xc3;
  return bytes;
}
const lines = [server, client].map((each) => `${JSON.stringify({ resourceSpans: [each] })}\n`).join('');

describe('the import of Chrome JSON', () => {
  it.each([
    ['an object', chrome],
    ['an array without its end', `${JSON.stringify(chromeEvents).slice(0, -1)},`],
    ['a cut-off event', `${JSON.stringify(chromeEvents).slice(0, -1)},{"ph":"X","na`],
  ])('reads slices, marks and flows from %s', (_, content) => {
    const trace = imported(content);
    expect([arrowsOf(trace), spansOf(trace), marksOf(trace)]).toEqual([
      ['ui → process 2: job'],
      ['load "} 0–5000', 'work 4000–6000'],
      ['process 2: idle'],
    ]);
    expect(trace.header.gaps.join().includes('cut off')).toBe(content.endsWith('na'));
  });

  it.each([
    [chrome.replace('"ts": 100', '"ts": "soon"'), /^line \d\d: expected microseconds in the field "ts", found "soon"/],
    [chrome.replace('"dur": 5,', '"dur": 5,,'), /^line \d\d: expected valid JSON/],
    [`[{"ph":"X","args":${'['.repeat(200)}`, /^line 1: expected at most 100 levels/],
  ])('refuses wrong file %# with the place and the cause', (content, error) => {
    expect(() => imported(content)).toThrow(error);
  });
});

it('the import of Chrome JSON keeps an event whose other end is missing, and does not count it as left out', () => {
  const events = [
    { ph: 'E', name: 'earlier' },
    { ph: 'B', name: 'open' },
    { ph: 'X', name: 'bound', dur: 1, bind_id: 1, flow_out: true },
    { ph: 's', name: 'sent', id: 2 },
    { ph: 'f', name: 'received', id: 3 },
  ];
  const trace = imported(JSON.stringify(events.map((event, ts) => ({ ...event, pid: 1, tid: 1, ts }))));
  expect(marksOf(trace)).toEqual(['process 1: end of earlier', 'process 1: received', 'process 1: sent']);
  expect(spansOf(trace).map((span) => span.split(' ')[0])).toEqual(['bound', 'open']);
  expect(trace.header.gaps.slice(1)).toEqual(['The import added a mark for each event whose other end is not in the file (3).']);
});

describe('the import of OTLP', () => {
  it.each([
    ['JSON', JSON.stringify(request, null, 2)],
    ['JSON Lines among other lines', `starting\n${lines}{"resourceLogs":[]}\n${lines.slice(0, 50)}`],
    ['base64 ids and named kinds', lines.replaceAll('01'.repeat(8), 'AQEBAQEBAQE=').replace('"kind":3', '"kind":"SPAN_KIND_CLIENT"')],
    ['protobuf with gzip', gzipSync(protobuf)],
    ['protobuf with a string that is not valid UTF-8', withInvalidString()],
    ['protobuf after its length', Buffer.concat([Buffer.of(0, 0, protobuf.length >> 8, protobuf.length & 255), protobuf])],
  ])('reads a call between two services from %s', (_, content) => {
    const trace = imported(content);
    expect(arrowsOf(trace)).toEqual(['cart → web: reply to GET /cart', 'web → cart: GET /cart']);
    expect([spansOf(trace), trace.header.startedAt]).toEqual([['GET /cart 0–40', 'GET /cart 11–33'], '2023-11-14T22:13:20.000Z']);
  });

  it('draws no arrow backwards if clocks differ, and says so', () => {
    const trace = imported(lines.replace('021"', '005"'));
    expect(arrowsOf(trace)).toEqual(['cart → web: reply to GET /cart']);
    expect(trace.header.gaps.at(-1)).toMatch(/1 message that would arrive before/);
  });

  it('refuses a short id with its line', () => {
    expect(() => imported(lines.replace('"spanId":"0101', '"spanId":"'))).toThrow(
      /^line 2, span "GET \/cart": expected 16 hexadecimal digits as spanId/,
    );
  });
});

describe('all formats', () => {
  const flows = fc.array(
    fc.record({
      from: fc.nat(2),
      to: fc.nat(2),
      at: fc.nat(20),
      takes: fc.integer({ min: 1, max: 5 }),
      name: fc.stringMatching(/^[a-z"\\<]{1,9}$/),
    }),
    { minLength: 1 },
  );
  const exporters: Readonly<Record<string, (trace: Trace) => string | Uint8Array>> = {
    'Chrome JSON': (trace) => [...exportChrome(trace, everything)].join(''),
    'OTLP as JSON Lines': (trace) => [...exportOtlp(trace, everything)].join(''),
    'OTLP as protobuf': (trace) => Buffer.concat([...batchesOf(trace, everything)].map((batch) => encodeRequest(batch.request))),
  };

  it.each(Object.keys(exporters))('keep each message in a round trip through %s', async (format) => {
    const property = fc.property(flows, (all) => {
      const events = all.flatMap(({ from, to, at, takes, name }, id) => [
        { ph: 's', pid: from, ts: at, name, id },
        { ph: 'f', pid: to, ts: at + takes, name, id },
      ]);
      const again = imported(exporters[format]!(imported(JSON.stringify(events))));
      expect(arrowsOf(again)).toEqual(all.map(({ from, to, name }) => `process ${from} → process ${to}: ${name}`).sort());
    });
    await fc.assert(property, { numRuns: byEffort(10, 200) });
  });

  it('give a readable trace or an import error for a damaged file @variant', async () => {
    const samples = [chrome, lines, protobuf, [...exportShiviz(imported(lines), everything)].join('')].map((each) => Buffer.from(each));
    const edits = fc.array(fc.tuple(fc.nat(), fc.oneof(fc.nat(255), fc.constantFrom(...Buffer.from('0129-e.[]{}",\n')))), { maxLength: 3 });
    const property = fc.property(fc.constantFrom(...samples), edits, fc.option(fc.nat(900), { freq: 2 }), (sample, changes, end) => {
      const bytes = Buffer.from(sample.subarray(0, end ?? undefined));
      for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
      let trace: Trace;
      try {
        trace = imported(bytes);
      } catch (error) {
        return void expect(error).toBeInstanceOf(ImportError);
      }
      expect(trace.header.hasUnreadRecords).toBe(false);
      expect(arrowsOf(trace).join()).not.toContain('undefined');
    });
    await fc.assert(property, { numRuns: byEffort(60, 3000) });
  });
});
