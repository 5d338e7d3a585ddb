// The causes and effects of an item, and the order of two items.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import type { Selection } from '../../../src/protocol/selection.ts';
import { replay } from '../../../src/replay/replay.ts';
import { framesOf, headers, randomRun } from '../../support/randomRuns.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { sampleTrace } from '../../support/sampleTrace.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { eventAt, traceFromText } from '../../support/traceFromText.ts';

const mark = (trace: Trace, name: string): Selection => ({ kind: 'event', index: eventAt(trace, name) });

async function listOf(direction: 'cause' | 'effect', drawing: string, name = 'x'): Promise<string[]> {
  const trace = traceFromText(drawing);
  const { steps, end } = (await sourceOfTrace(trace).causes(mark(trace, name)))![direction];
  return [...steps.map(({ text }) => text), end];
}

const sleep = 'promise(p) init(t,Timeout) await(f,p)                    before(t) settle(p) after(t) resume(f)';
const relay = `
  A: a spawn(B) init(h,MESSAGEPORT) ${' '.repeat(sleep.length)}        before(h) recv(m) x after(h) exit
  B:            enter(f) ${sleep} b send(m) c exit(f) exit
`;

describe('causes', () => {
  it('lead through messages, timers and spawns to the start of the program', async () => {
    expect(await listOf('cause', relay)).toMatchInlineSnapshot(`
      [
        "message from B to A",
        "f waited for a timer",
        "B started up",
        "The chain begins with the start of the program.",
      ]
    `);
  });

  it('of a wait begin with the largest one, if that is not the last', async () => {
    const trace = traceFromText(`A: enter(g) promise(q) await(g,q) enter(f) ${sleep} settle(q) exit(f) resume(g) exit(g) exit`);
    expect((await sourceOfTrace(trace).causes({ kind: 'wait', index: 0 })).largest.text).toBe('f waited for a timer');
  });

  it('mark the callbacks of Node.js, which leave room for six other links @variant', async () => {
    const source = sourceOfTrace(sampleTrace());
    const all = await Promise.all(Array.from({ length: 200 }, (_, index) => source.causes({ kind: 'wait', index })));
    const chains = all.map(({ cause }) => cause.steps);
    const ofRuntime = chains.flat().filter(({ isRuntime }) => isRuntime);
    expect(ofRuntime.map(({ text }) => text)).toContainEqual(expect.stringMatching(/callback in/));
    expect(ofRuntime.filter(({ text }) => /fetchPage|renderPage/.test(text.split(' ')[0]))).toEqual([]);
    expect(Math.max(...chains.map((steps) => steps.filter(({ isRuntime }) => !isRuntime).length))).toBe(6);
    expect(Math.max(...chains.map(({ length }) => length))).toBeGreaterThan(6);
  });

  it('show the equal waits of a loop as one step', async () => {
    expect(await listOf('cause', `A: enter(f) ${sleep} ${sleep} ${sleep} x exit(f) exit`)).toContain('f waited for a timer ×3');
  });

  it('name the function that ended the wait of another one', async () => {
    const drawing = 'A: enter(f) promise(p) await(f,p) enter(g) await(g) resume(g) settle(p) exit(g) resume(f) x exit(f) exit';
    expect(await listOf('cause', drawing)).toContain('g woke f');
  });

  it.each([
    ['a message whose send is unknown', 'A: init(h,MESSAGEPORT) before(h) recv(m) x after(h) exit'],
    ['an I/O callback', 'A: init(h,TCPWRAP) before(h) after(h) before(h) x after(h) exit'],
    ['a thread whose creator was not traced', 'A: a exit\nB:  x exit'],
  ])('say so if they begin with %s', async (end, drawing) => {
    expect((await listOf('cause', drawing)).at(-1)).toContain(end);
  });

  it('end at a gap in the recording', async () => {
    const segment = segmentOf({}, (records) => {
      records.checkpoint(40, {
        records: 9,
        lost: 0,
        strings: 0,
        sites: 0,
        shared: 0,
        series: 0,
        tasks: 5,
        task: 0,
        promises: 8,
        asyncId: 0,
        endpoints: 0,
      });
      records.resume(50, 4);
      records.mark(60, 0, 'x');
    });
    const trace = replay(testManifest, [segment]);
    expect((await sourceOfTrace(trace).causes(mark(trace, 'x')))?.cause.end).toContain('gap');
  });

  it('of a wait for a timer do not list that wait again', async () => {
    const trace = traceFromText(relay);
    const source = sourceOfTrace(trace);
    const wait = (await source.causes(mark(trace, 'b')))!.cause.steps[0];
    expect(await source.causes(wait.select)).toMatchObject({ own: wait, cause: { steps: [{ text: 'B started up' }] } });
  });

  it('come with the effects of the code after the event', async () => {
    expect([await listOf('effect', relay, 'b'), await listOf('effect', relay, 'c')]).toMatchInlineSnapshot(`
      [
        [
          "message from B to A",
          "console: c",
          "",
        ],
        [
          "In the recording, this caused no message and ran none of your code.",
        ],
      ]
    `);
  });

  it('property: never end silently, and link only to existing items, whatever was recorded', async () => {
    await fc.assert(
      fc.property(randomRun, fc.nat(), async ({ threads, sizes }, choice) => {
        const trace = replay(
          testManifest,
          threads.map((records, thread) => ({ frames: framesOf(headers[thread], records, sizes), cutBytes: 0 })),
        );
        const source = sourceOfTrace(trace);
        for (const kind of ['task', 'slice', 'wait', 'event', 'message', 'span'] as const) {
          const selection = { kind, index: choice % trace[`${kind}s`].count };
          const causes = Number.isNaN(selection.index) ? null : await source.causes(selection);
          if (causes === null) continue;
          const { cause, effect } = causes;
          expect(cause.end !== '' && (effect.end !== '' || effect.steps.length > 0)).toBe(true);
          expect(JSON.stringify([causes, await source.outline(selection, 0, 0)])).not.toMatch(/undefined|NaN|Ns":null/);
          for (const { select } of [...cause.steps, ...effect.steps]) await source.order(select, selection);
        }
      }),
    );
  });
});

describe('order', () => {
  it('does not call a task ready while it waits for something else', async () => {
    const trace = traceFromText(
      'A: promise(p) init(t,Timeout) enter(f) await(f) resume(f) a await(f,p) before(t) settle(p) after(t) resume(f) x exit(f) exit',
    );
    const { steps } = (await sourceOfTrace(trace).order(mark(trace, 'a'), mark(trace, 'x')))!;
    expect(steps?.map(({ text }) => text)).toEqual(['f waited for timer']);
  });

  const twoSockets = 'A: init(g,TCPWRAP) init(h,TCPWRAP) before(g) a after(g) before(h) b send(m) after(h) before(h) c after(h) exit';
  it.each([
    ['a cause and its effect', relay, 'a', 'x', 'A happened first, by 3 links'],
    ['an effect and its cause', relay, 'x', 'b', 'B happened first, by 1 link'],
    [
      'the start of a thread and the message of a later callback',
      `A: a init(h,MESSAGEPORT) before(h) after(h) before(h) send(m) after(h) exit\nB: ${' '.repeat(70)} recv(m) x exit`,
      'a',
      'x',
      'A happened first, by 1 link',
    ],
    ['two events of one slice', relay, 'b', 'c', 'A happened first'],
    ['concurrent events', relay, 'c', 'x', 'Neither happened before the other'],
    ['unrelated callbacks of one thread', twoSockets, 'a', 'b', 'A ran first in this run'],
    ['two callbacks of one handle', twoSockets, 'b', 'c', 'A ran first in this run'],
    [
      'an event and the message of an unrelated callback',
      `${twoSockets}\nB: ${' '.repeat(90)} recv(m) x exit`,
      'a',
      'x',
      'A ran first in this run',
    ],
  ])('answers for %s', async (_, drawing, a, b, verdict) => {
    const trace = traceFromText(drawing);
    expect((await sourceOfTrace(trace).order(mark(trace, a), mark(trace, b)))?.verdict).toBe(verdict);
  });
});

it('a failed request shows its finding and its status first, and is not said to have had no effect', async () => {
  const trace = sampleTrace();
  const source = sourceOfTrace(trace);
  const request: Selection = {
    kind: 'span',
    index: Array.from(trace.spans.detail).findIndex((text) => trace.strings[text].includes('503')),
  };
  expect((await source.detail(request)).lead).toEqual([
    [{ text: expect.stringContaining('responded with 503') }],
    [{ text: expect.stringMatching(/^failed.*503/) }],
  ]);
  expect((await source.causes(request))?.effect.end).not.toContain('No message');
});
