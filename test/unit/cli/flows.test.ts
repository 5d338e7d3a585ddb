// The flows of a trace, as the command, the library, the lanes and OTLP show them. Long because all of them share its drawn traces.

import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { sendsOf } from '../../../src/analysis/attribution/handoffs.ts';
import { pointOfEvent } from '../../../src/analysis/blocks/blocks.ts';
import { findCauses } from '../../../src/analysis/causes/findCauses.ts';
import { findFlows, jsonOfFlows } from '../../../src/cli/flows/flowReport.ts';
import { flowList, flowTree } from '../../../src/cli/flows/flowText.ts';
import { flowLines } from '../../../src/cli/summary/flowLines.ts';
import { flowsMarkdown } from '../../../src/cli/tools/flowsMarkdown.ts';
import { otlpBatches } from '../../../src/interchange/otlp.ts';
import { itemKey } from '../../../src/layout/rows/rowKey.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { countRequests } from '../../../src/report/activityCounts.ts';
import { flowOfEvent, sendsOfTask } from '../../../src/viewmodel/detail/describeFlow.ts';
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
      'This flow took 400 ms, of which 270 ms went into waiting in the queue pay. The longest wait was 200 ms in pay, whose consumers worked on 1 job meanwhile, at most 1 at a time.',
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
      'POST /early | 202 | 210 ms | led to pay/charge · responded after 1.00 ms',
      'POST /orders | 202 | 400 ms | a failed attempt · responded after 1.00 ms',
      ' order #2 | 0 ns',
      '  job pay/charge | 320 ms | queued 200 ms, while its consumers worked on 1 job',
      '   charge, attempt 1 | failed | 10.0 ms | app.ts:3 threw Error: card declined',
      '   charge, attempt 2 | done | 10.0 ms | after 100 ms of back-off and queue',
      '    job pay/charge | 90.0 ms | queued 70.0 ms, while its consumers worked on 1 job',
      '     charge | done | 20.0 ms | “mailed order 7”',
      'This flow took 400 ms, of which 270 ms went into waiting in the queue',
      'pay.',
      'The longest wait was 200 ms in pay, whose consumers worked on 1 job',
      'meanwhile, at most 1 at a time.',
    ]);
  });

  it('is linked from the details of a line that it printed', () => {
    const [phrases] = flowOfEvent(orders, eventAt(orders, 'mailed order 7'));
    expect(phrases.find(({ select }) => select)).toMatchObject({ text: 'POST /orders' });
  });

  it('is named by the report of a run, which counts a retried job once', () => {
    expect(flowLines(orders, style)[0]).toContain('is POST /orders, which responded after 1.00 ms. This flow took 400 ms, of which 270 ms');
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

  it('names SQS in OTLP as the semantic conventions do', () => {
    const fields = { library: 'sqs' };
    const spans = spansOf(traceOfFlows([{ request: 'POST /', atMs: 10, sends: [1], fields }], [{ takes: [1], atMs: 30, fields }]));
    expect(spans.flatMap(({ attributes }) => attributes)).toContainEqual({
      key: 'messaging.system.name',
      value: { stringValue: 'aws.sqs' },
    });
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
    expect(treeOf(trace, 'POST').join('\n')).toMatch(/charge .* presumed.*\n.*presumably still queued/);
  });

  it('has the spans of OpenTelemetry below their parents', () => {
    const trace = traceOfFlows([{ request: 'POST /a', atMs: 10, otelSpans: ['checkout', 'price'] }], []);
    expect(jsonOf(trace, 'price')).toMatchObject([{ name: 'POST /a', children: [{ name: 'checkout', children: [{ name: 'price' }] }] }]);
  });

  it('can be a chain of jobs that is deeper than the stack @variant', () => {
    const count = 5000;
    const jobs = Array.from({ length: count }, (_, at) => ({ takes: [at + 1], atMs: 10 + 2 * at, sends: [at + 2] }));
    const trace = traceOfFlows([], jobs);
    let depth = 0;
    for (let [at] = jsonOf(trace); at.kind === 'job'; [at] = at.children) depth++;
    expect(depth).toBe(count);
    expect(treeOf(trace, 'pay').at(-3).length).toBeLessThan(200);
  });
});

it.each(['retried', 'skipped'] as const)('the list has the last outcome of a job whose first attempt was %s', (outcome) => {
  const attempts = [
    { takes: [1], atMs: 10, outcome },
    { takes: [1], atMs: 20, attempt: 2 },
  ];
  const trace = traceOfFlows([], attempts);
  expect(flowList(trace, findFlows(trace, undefined), style)[1]).toMatch(/^pay\/charge +worker +done/);
});

describe('a flow that has not ended', () => {
  const post = (id, more = {}) => ({ request: `POST /${id}`, atMs: id * 10, sends: [id], ...more });
  const trace = traceOfFlows(
    [post(1), post(2), post(3), post(4, { fields: { delayNs: 60e9 } })],
    [
      { takes: [1], atMs: 50, error: 'no', outcome: 'retried' },
      { takes: [2], atMs: 60, outcome: 'unfinished', othersThrow: 'Error: of another task' },
    ],
  );
  const states = [
    ['POST /2', 'unfinished', 'a part has not ended'],
    ['POST /1', 'queued', 'a failed attempt · a job is presumably still queued'],
    ['POST /3', 'queued', 'a job is presumably still queued'],
    ['POST /4', 'queued', 'a job is presumably still queued'],
  ];

  it('says so in the list and on its folded lane', () => {
    const list = flowList(trace, findFlows(trace, undefined), style).slice(1);
    for (const [at, [label, result, remark]] of states.entries()) {
      expect(list[at].replaceAll(/ +/g, ' ')).toContain(`${label} api ${result}`);
      expect(list[at]).toContain(remark);
      const lane = lanesOf(trace).find((row) => row.label === label);
      expect(lane).toMatchObject({ result: { text: result }, caption: { text: expect.stringContaining(remark) } });
    }
  });

  it('names the open part instead of a duration', () => {
    expect(jsonOf(trace).map(({ summary }) => summary.split('. ')[0])).toEqual([
      'This flow has not ended: pay/charge was unfinished after 1.00 s.',
      'This flow has not ended: pay/charge has waited 1.01 s for its next attempt',
      'This flow has not ended: job pay/charge is presumably still queued after 1.03 s.',
      'This flow has not ended: job pay/charge is presumably still queued after 1.02 s.',
    ]);
    expect(treeOf(trace, '/4')[2]).toContain('after 1.02 s, with a delay of 1 min');
  });

  it('does not blame an attempt for the uncaught error of other code', () => {
    expect(treeOf(trace, '/2')[3]).toContain('unfinished | 1.00 s | its process ended');
  });

  it('has the uncaught error of an attempt, and no back-off before its recovery', () => {
    const crashed = [{ takes: [1], atMs: 50, outcome: 'unfinished', throws: 'Error: boom' }];
    const recovered = traceOfFlows([post(1)], crashed, 'idKey', [{ takes: [1], atMs: 3050, attempt: 2 }]);
    const text = treeOf(recovered, 'POST').join('\n');
    expect(text).toMatch(/uncaught Error: boom.*\n.*started 2.00 s after the unfinished attempt/);
    expect(text).not.toMatch(/back-off|not ended/);
    expect(lanesOf(recovered)[0].caption.text).toContain('an unfinished attempt');
  });

  it('is not assumed if the handler may be among the omitted ones', () => {
    const loaded = traceOfFlows([post(1), post(2)], [{ takes: [1], atMs: 50, omits: 1 }]);
    expect(treeOf(loaded, '/2').slice(2)).toEqual(['└ job pay/charge | Queue | its handler may be among those that were not recorded']);
  });
});

describe('a send', () => {
  const alone = (isTopLevel, later = [{ request: 'GET /', atMs: 500 }]) =>
    traceOfFlows([{ atMs: 10, loneSend: { id: 1, isTopLevel } }, ...later], [{ takes: [1], atMs: 50 }]);

  it('of a script has a row with its line and its wait', () => {
    const trace = alone(false, []);
    expect(treeOf(trace, 'pay').slice(1, 3)).toEqual([
      'job pay/charge | Queue | queued 40.0 ms · /app/app.ts:1',
      '└ pay/charge | worker | done | 1.00 ms | /app/app.ts:2',
    ]);
    expect(lanesOf(trace, findFlows(trace, 'pay'))[1]).toMatchObject({ label: 'job pay/charge', location: 'app.ts:1' });
    expect(jsonOf(trace)[0].summary).toContain('app.ts:1 sent it outside of any request');
  });

  it('of a server is outside of its requests only in top-level code', () => {
    expect(jsonOf(alone(true), 'pay')[0].summary).toContain('outside of any request');
    expect(jsonOf(alone(false), 'pay')[0].summary).toContain('app.ts:1 sent it, but it is unknown for which request');
  });

  it('is in the details of its call, with its wait and its handler', () => {
    const lines = sendsOfTask(orders, sendsOf(orders)[0].fact.task).map((phrases) => phrases.map(({ text }) => text).join(''));
    expect(lines).toEqual(['job pay/charge: queued 20.0 ms', 'pay/charge received it.']);
  });

  it('is the cause of what its handler does, although the loop of the library has resumed later', () => {
    const trace = traceOfFlows([{ request: 'POST /a', atMs: 10, sends: [1] }], [{ takes: [1], atMs: 50, isPolled: true, prints: 'paid' }]);
    const { steps } = findCauses(trace, pointOfEvent(trace, eventAt(trace, 'paid')));
    expect(steps[0]).toMatchObject({ kind: 'arrived', from: { thread: 0, atNs: 10e6 } });
  });
});

it('the wait of a job for other jobs is not blamed on the consumers of its queue', () => {
  const requests = [1, 2].map((id) => ({ request: `POST /${id}`, atMs: id * 10, sends: [id], fields: { waitsForOthers: id === 2 } }));
  const trace = traceOfFlows(
    requests,
    [1, 2].map((id) => ({ takes: [id], atMs: id * 100 })),
  );
  const text = treeOf(trace, '/2').join('\n');
  expect(text.match(/including the wait for the jobs that it depends on/g)).toHaveLength(2);
  expect(text).not.toContain('consumers');
});

it('a logged object is quoted beyond its first line', () => {
  const trace = traceOfFlows([{ request: 'POST /a', atMs: 10, prints: '{\n  id: 7\n}\nnext' }], []);
  expect(treeOf(trace, 'POST')[1]).toContain('"{ id: 7 }"');
});

it('a remote call has the attributes of RPC in OTLP', () => {
  const fields = { handoff: 'rpc', library: 'gRPC' };
  const trace = traceOfFlows([{ request: 'POST /a', atMs: 10, sends: [1], fields }], [{ takes: [1], atMs: 20, fields }]);
  const ofRpc = spansOf(trace).map(({ attributes }) =>
    attributes.filter(({ key }) => key.startsWith('rpc.')).map(({ value }) => value.stringValue),
  );
  expect(ofRpc.filter((values) => values.length > 0)).toEqual([
    ['grpc', 'pay/charge'],
    ['grpc', 'pay/charge', 'OK'],
  ]);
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
    const summary = expect.stringContaining('because no recorded send matches it');
    expect(jsonOf(trace)).toMatchObject([
      { summary, children: [{ outcome: 'succeeded' }] },
      { summary, children: [] },
    ]);
  });

  it('has a lane, on which a worker without HTTP opens', () => {
    expect(lanesOf(trace).map(({ label }) => label)).toEqual(['pay/charge', 'pay/charge']);
  });
});
