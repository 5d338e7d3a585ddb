// The flows of a trace, as the command, the library, the lanes and OTLP show them.

import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { findFlows, jsonOfFlows } from '../../../src/cli/flows/flowReport.ts';
import { flowTree } from '../../../src/cli/flows/flowText.ts';
import { flowLines } from '../../../src/cli/summary/flowLines.ts';
import { flowsMarkdown } from '../../../src/cli/tools/flowsMarkdown.ts';
import { otlpBatches } from '../../../src/interchange/otlp.ts';
import { itemKey } from '../../../src/layout/rows/rowKey.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { countRequests } from '../../../src/report/activityCounts.ts';
import { flowOfEvent } from '../../../src/viewmodel/detail/describeFlow.ts';
import { layoutSwimLanes } from '../../../src/viewmodel/own/ownLanes.ts';
import { traceOfFlows } from '../../support/drawnFlows.ts';
import { eventAt } from '../../support/traceFromText.ts';

const plain = (text) => text;
const style = { colors: { heading: plain, dim: plain, good: plain, bad: plain }, width: Infinity, showPath: plain };
const jsonOf = (trace, match?) => JSON.parse([...jsonOfFlows(trace, findFlows(trace, match))].join('')).flows;
const treeOf = (trace, match) =>
  flowTree(trace, findFlows(trace, match)[0], style, match).map((line) => line.replaceAll(/(?<=\w) {2,}/g, ' | '));

function lanesOf(trace, unfolded: readonly number[] = []) {
  const toggled = unfolded.map((index) => itemKey({ kind: 'span', index }));
  const origin = { numbering: '', isPartial: false, damage: null };
  return layoutSwimLanes(new TraceIndex(trace), origin, { ...newViewOptions, toggled }).rows;
}

function spansOf(trace) {
  const hash = (text) => createHash('sha256').update(text).digest('hex');
  const batches = [...otlpBatches(trace, { fromNs: 0, toNs: Infinity }, hash)];
  return batches.flatMap(({ request }) => request.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans[0].spans));
}

const orders = traceOfFlows(
  [
    { request: 'POST /early', atMs: 10, sends: [1] },
    { request: 'POST /orders', atMs: 20, sends: [2] },
  ],
  [
    { takes: [1], atMs: 30, ms: 190, prints: 'paid order 71' },
    { takes: [2], atMs: 220, ms: 10, error: 'card declined', outcome: 'retried' },
    { takes: [2], atMs: 330, ms: 10, attempt: 2, sends: [3] },
    { takes: [3], atMs: 400, ms: 20, prints: 'mailed order 7' },
  ],
);

describe('a flow', () => {
  it('is found by a printed line, and has each wait, attempt and error', () => {
    expect(treeOf(orders, 'order 7')).toEqual([
      'Flow | Where | Result | Time',
      'POST /orders | api | 202 | 400 ms | responded after 1.00 ms · /app/app.ts:1',
      '└ job pay/charge | Queue | queued 200 ms, while its consumers worked on 1 job',
      '  ├ charge, attempt 1 | worker | failed | 10.0 ms | Error: card declined | /app/app.ts:3',
      '  └ charge, attempt 2 | worker | done | 10.0 ms | after 100 ms of back-off and queue · /app/app.ts:2',
      '    └ job pay/charge | Queue | queued 70.0 ms, while its consumers worked on 1 job',
      '      └ charge | worker | done | 20.0 ms | "mailed order 7" · /app/app.ts:2',
      '',
      'This flow spent 370 ms of its 400 ms in queues and back-off. The longest wait was 200 ms in pay, whose consumers worked on 1 job meanwhile, at most 1 at a time.',
    ]);
  });

  it('has the same activities in JSON, the slowest first', () => {
    const [slowest, other] = jsonOf(orders);
    expect([slowest.name, slowest.flowDurationNs, other.name]).toEqual(['POST /orders', 400e6, 'POST /early']);
    expect(slowest.children).toMatchObject([
      { kind: 'job', outcome: 'failed', queuedNs: 200e6, error: 'Error: card declined', place: { line: 3 }, children: [] },
      { outcome: 'succeeded', queuedNs: 100e6, basis: 'recorded', children: [{ queuedNs: 70e6, output: ['mailed order 7'] }] },
    ]);
  });

  it('has the same tree for agents', () => {
    expect(flowsMarkdown(orders, 'order 7')).toContain('└ charge, attempt 2');
  });

  it('unfolds in its lane', () => {
    const rows = lanesOf(orders, findFlows(orders, 'order 7'));
    const lineOf = ({ level, label, result, facts, caption, note }) =>
      [' '.repeat(level) + label, result?.text, facts, caption?.text, note].filter(Boolean).join(' | ');
    expect(rows.map(lineOf)).toEqual([
      'POST /early +1 | 202 | 210 ms | responded after 1.00 ms',
      'POST /orders +3 | 202 | 400 ms | responded after 1.00 ms',
      ' order #2 | 0 ns',
      '  job pay/charge | 320 ms | queued 200 ms, while its consumers worked on 1 job',
      '   charge, attempt 1 | failed | 10.0 ms | app.ts:3 threw Error: card declined',
      '   charge, attempt 2 | done | 10.0 ms | after 100 ms of back-off and queue',
      '    job pay/charge | 90.0 ms | queued 70.0 ms, while its consumers worked on 1 job',
      '     charge | done | 20.0 ms | “mailed order 7”',
      'This flow spent 370 ms of its 400 ms in queues and back-off.',
      'The longest wait was 200 ms in pay, whose consumers worked on 1 job meanwhile, at most 1 at a time.',
    ]);
  });

  it('is linked from the details of a line that it printed', () => {
    const [phrases] = flowOfEvent(orders, eventAt(orders, 'mailed order 7'));
    expect(phrases.find(({ select }) => select)).toMatchObject({ text: 'POST /orders' });
  });

  it('is named by the report of a run, which counts a retried job once', () => {
    expect(flowLines(orders, 'a.ctrace', style)[0]).toContain('took 400 ms: POST /orders, which responded after 1.00 ms.');
    expect(countRequests(orders)).toBe('2 requests, 3 jobs');
  });

  it('is one trace in OTLP, whose handlers are children of their sends', () => {
    const spans = spansOf(orders);
    const { traceId } = spans.find(({ name }) => name === 'POST /orders');
    const own = spans.filter((span) => span.traceId === traceId && span.kind !== 1);
    const parentOf = ({ parentSpanId }) => spans.find((span) => span.spanId === parentSpanId && span.traceId === traceId)?.name;
    expect(own.map((span) => `${span.name} < ${parentOf(span)}`).sort()).toEqual([
      'POST /orders < undefined',
      ...Array(3).fill('process pay < send pay'),
      'send pay < charge',
      'send pay < order',
    ]);
    expect(own.at(-1).attributes).toContainEqual({ key: 'messaging.destination.name', value: { stringValue: 'pay' } });
  });

  it('comes first if its last attempt failed, however fast it was', () => {
    const requests = [1, 2].map((id) => ({ request: `POST /${id}`, atMs: id * 10, sends: [id] }));
    const jobs = [
      { takes: [2], atMs: 30, error: 'no', outcome: 'failed' },
      { takes: [1], atMs: 500 },
    ];
    expect(jsonOf(traceOfFlows(requests, jobs)).map(({ name }) => name)).toEqual(['POST /2', 'POST /1']);
  });

  it('shows a link by payload as presumed, and a send that nothing handled', () => {
    const trace = traceOfFlows([{ request: 'POST /a', atMs: 10, sends: [1, 2] }], [{ takes: [1], atMs: 30 }], 'payloadKey');
    expect(jsonOf(trace)[0].children.map(({ kind, basis }) => `${kind} ${basis}`)).toEqual(['job presumed', 'send recorded']);
    expect(treeOf(trace, 'POST').join('\n')).toMatch(/charge .* presumed.*\n.*no known handler/);
  });

  it('has the spans of OpenTelemetry below their parents', () => {
    const trace = traceOfFlows([{ request: 'POST /a', atMs: 10, otelSpans: ['checkout', 'price'] }], []);
    expect(jsonOf(trace, 'price')).toMatchObject([{ name: 'POST /a', children: [{ name: 'checkout', children: [{ name: 'price' }] }] }]);
  });

  it('can be a chain of jobs that is deeper than the stack', () => {
    const count = 5000;
    const jobs = Array.from({ length: count }, (_, at) => ({ takes: [at + 1], atMs: 10 + 2 * at, sends: [at + 2] }));
    const trace = traceOfFlows([], jobs);
    let depth = 0;
    for (let [at] = jsonOf(trace); at.kind === 'job'; [at] = at.children) depth++;
    expect(depth).toBe(count);
    expect(treeOf(trace, 'pay').at(-3).length).toBeLessThan(200);
  });
});

describe('a batch', () => {
  const requests = [1, 2].map((id) => ({ request: `POST /${id}`, atMs: id * 10, sends: [id] }));
  const trace = traceOfFlows(requests, [{ takes: [1, 2], atMs: 50, prints: 'stored' }]);

  it('is in the flow of each sender, with the wait of that item', () => {
    expect(jsonOf(trace, 'stored').map(({ children }) => children.map(({ queuedNs }) => queuedNs))).toEqual([[40e6], [30e6]]);
  });

  it('links to each send in OTLP', () => {
    const spans = spansOf(trace);
    const sends = spans.filter(({ name }) => name === 'send pay').map(({ traceId, spanId }) => ({ traceId, spanId }));
    expect(spans.find(({ name }) => name === 'process pay').links).toEqual(sends);
    expect(sends[0].traceId).not.toBe(sends[1].traceId);
  });
});

describe('a job without a known sender', () => {
  const trace = traceOfFlows(
    [],
    [
      { takes: [1], atMs: 10, error: 'no', outcome: 'retried' },
      { takes: [1], atMs: 50, attempt: 2 },
      { takes: [2], atMs: 60 },
    ],
  );

  it('starts a flow with its later attempts, and says why', () => {
    const summary = expect.stringContaining('because its sender was not traced');
    expect(jsonOf(trace)).toMatchObject([
      { summary, children: [{ outcome: 'succeeded' }] },
      { summary, children: [] },
    ]);
  });

  it('has a lane, on which a worker without HTTP opens', () => {
    expect(lanesOf(trace).map(({ label }) => label)).toEqual(['pay/charge, attempt 1 +1', 'pay/charge']);
  });
});
