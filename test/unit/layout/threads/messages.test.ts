// The lines of messages in a tile: every message is drawn or counted, and none runs backwards.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { defaultRowOptions, layoutRows, rowOfThread } from '../../../../src/layout/rows.ts';
import { maxLines } from '../../../../src/layout/threads/binMessages.ts';
import { gatherMessages } from '../../../../src/layout/threads/gatherMessages.ts';
import type { MessageLines } from '../../../../src/layout/threads/threadGeometry.ts';
import { layoutTile } from '../../../../src/layout/tile.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import { eventCode } from '../../../../src/model/codes.ts';
import { traceOfFlows } from '../../../support/drawnFlows.ts';
import { syntheticTrace } from '../../../support/syntheticTrace.ts';
import { traceFromText } from '../../../support/traceFromText.ts';

function linesOf(index: TraceIndex, fromNs: number, toNs: number, isExpanded = false): MessageLines {
  const bands = layoutRows(index, defaultRowOptions).rows.filter(({ kind, collapsed }) => kind === 'thread' && collapsed);
  const layout = layoutRows(index, { ...defaultRowOptions, toggled: isExpanded ? bands.map(({ key }) => key) : [] });
  return gatherMessages(index, layout, {
    originNs: 0,
    fromNs,
    toNs,
    stepNs: (toNs - fromNs) / 800,
    firstRow: 0,
    endRow: layout.rows.length,
  });
}

/** Messages between arbitrary events: they overtake each other, some lack an end, and some arrive before they are sent. */
async function randomTraffic(threads: number): Promise<TraceIndex> {
  const trace = syntheticTrace({ events: 6_000, processes: 1, threads });
  const count = 8_000;
  const endsOf = async (seed) => {
    const events = await fc.sample(fc.noBias(fc.nat(trace.events.count - 1)), { seed, numRuns: count });
    return Int32Array.from(events, (event, message) => (message % 20 === seed ? -1 : event));
  };
  const send = await endsOf(0);
  const receive = await endsOf(1);
  return new TraceIndex({ ...trace, messages: { ...trace.messages, count, send, receive, name: new Uint32Array(count) } });
}

it.each([2, 60])(
  'property: with %i threads, every message in flight is counted once, the slowest is drawn, and none runs backwards',
  async (threads) => {
    const index = await randomTraffic(threads);
    const { messages, trace } = index;
    await fc.assert(
      fc.property(fc.nat(99), fc.integer({ min: 1, max: 100 }), fc.boolean(), (start, length, isExpanded) => {
        const [fromNs, toNs] = [start, start + length].map((percent) => (trace.header.durationNs * percent) / 100);
        const inFlight = [...Array(trace.messages.count).keys()].filter(
          (message) => messages.startOf(message) < toNs && Math.max(messages.startOf(message), messages.endOf(message)) >= fromNs,
        );
        const { from, to, count, omitted } = linesOf(index, fromNs, toNs, isExpanded);
        expect(count.reduce((sum, part) => sum + part, omitted)).toBe(inFlight.length);
        expect(count.length).toBeLessThanOrEqual(maxLines);
        expect(to[0] - from[0] || 0).toBeCloseTo(Math.max(0, ...inFlight.map((message) => messages.latencyOf(message))));
        expect(from.every((sentNs, line) => sentNs <= to[line])).toBe(true);
        if (!isExpanded) expect(omitted).toBe(0);
      }),
      { numRuns: 15, examples: [[0, 100, true]] },
    );
  },
);

it.each([
  ['B:                                     recv(m)', / to arrive: B was starting$/],
  ['B:  enter(f)                           recv(m) exit(f)', / to arrive: B was busy with f$/],
  ['B:  init(t,Timeout) before(t) after(t)                                                     recv(m)', / to arrive$/],
])('the label of a slow message says what its receiver did: %#', (receiver, reason) => {
  const index = new TraceIndex(traceFromText(`A: spawn(B) send(m)\n${receiver}`));
  expect(linesOf(index, 0, 1e6).labels).toEqual([expect.stringMatching(reason)]);
});

it('the label of a job says that it was queued or tried again, and not that it was late to arrive', () => {
  const attempts = [
    { takes: [1], atMs: 300, ms: 10, error: 'declined', outcome: 'retried' },
    { takes: [1], atMs: 900, ms: 10, attempt: 2 },
  ];
  const index = new TraceIndex(traceOfFlows([{ request: 'POST /orders', atMs: 10, sends: [1] }], attempts));
  expect(linesOf(index, 0, 1e9).labels).toEqual([
    expect.stringMatching(/ was tried again 8\d\d ms after it was sent$/),
    expect.stringMatching(/ was queued for 2\d\d ms$/),
  ]);
});

it('a line leads from the creation of a thread to its start, and from its end to its creator', () => {
  const index = new TraceIndex(traceFromText('A: spawn(B)            join(B)\nB:          b1  exit'));
  const layout = layoutRows(index, { ...defaultRowOptions, hideIdle: false });
  const request = { fromNs: 0, toNs: 1e6, nsPerPixel: 1000, firstRow: 0, endRow: layout.rows.length };
  const { fromRow, toRow, from, to } = layoutTile(index, layout, request).lifeLines;
  const [a, b] = [0, 1].map((thread) => rowOfThread(index, layout, thread));
  const { timeNs, kind, count } = index.trace.events;
  const [spawn, join] = [eventCode.spawn, eventCode.join].map((code) => timeNs.at([...kind].slice(0, count).indexOf(code)));
  expect([[...fromRow], [...toRow], from[0], to[1]]).toEqual([[a, b], [b, a], spawn, join]);
});

it('a message whose send was not measured is drawn, but not labelled as slow', () => {
  const trace = traceFromText('A: spawn(B) send(m)\nB:                                     recv(m)');
  const { labels, message } = linesOf(new TraceIndex({ ...trace, timeBounds: new Map([[trace.messages.send[0], 'earliest']]) }), 0, 1e6);
  expect([message.length, labels]).toEqual([1, []]);
});
