// Each vector clock of a diagram follows from its picture, and the legend explains that picture.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pastOf } from '../../../src/analysis/nodes/cuts.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportDiagram } from '../../../src/interchange/exportDiagram.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { type DiagramOptions, defaultDiagramOptions, maxClockRows } from '../../../src/layout/diagram/diagram.ts';
import { drawDiagram } from '../../../src/layout/diagram/drawDiagram.ts';
import { legendEntries } from '../../../src/layout/diagram/legendEntries.ts';
import { drawSample } from '../../../src/layout/diagram/legendScenes.ts';
import { orderOf } from '../../../src/layout/diagram/orderOf.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { describePoint } from '../../../src/viewmodel/diagram/describePoint.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { isStoredMessages } from '../../../webview/host/storedDiagram.ts';
import { arbitrarySteps, traceOfAnnotations, traceOfThreads } from '../../support/nodeRuns.ts';
import { pictureOf, wrongClocks } from '../../support/pencilClocks.ts';
import { byEffort } from '../../support/thorough.ts';

const arranged = (trace: Trace, options: Partial<DiagramOptions> = {}) =>
  arrangeTrace(trace, { ...defaultDiagramOptions, folds: false, showsClocks: true, ...options });
const exchange = (from: string, to: string, id: string, text = 'ping') => [
  { step: 'send', node: from, to, id, text },
  { step: 'receive', node: to, id },
];

describe('the clocks equal those that the textbook rule gives for the drawn dots and arrows', () => {
  it('in the stored traces, also with output and without the most frequent messages @variant', () => {
    const paths = byEffort(['recorded', 'editor'], ['recorded', 'editor', 'releases', 'rules'])
      .map((folder) => join('test/fixtures', folder))
      .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)))
      .filter((path) => path.endsWith('.ctrace') && !path.endsWith('invalid.ctrace') && statSync(path).size < 50_000);
    const kinds = new Set<string>();
    const wrong = [...paths, 'test/fixtures/sample.ctrace'].flatMap((path) => {
      const { trace } = loadTrace(path);
      const first = arranged(trace);
      const toggled = first.diagram.names.flatMap(({ key, rank }) => (rank === 0 ? key : []));
      for (const { kind } of pictureOf(first).slice.links) kinds.add(kind);
      return [first, arranged(trace, { toggled, showsOutput: true })].flatMap(wrongClocks).map((problem) => `${path}: ${problem}`);
    });
    expect([wrong, [...kinds].sort()]).toEqual([[], ['connect', 'end', 'indirect', 'start']]);
  });

  it('in random runs with hidden messages', async () => {
    const property = fc.property(arbitrarySteps(4, 60), fc.subarray(['ping', 'pong', '']), (steps, toggled) => {
      expect(wrongClocks(arranged(traceOfThreads(4, steps), { toggled }))).toEqual([]);
    });
    await fc.assert(property, { numRuns: byEffort(30, 300) });
  });
});

describe('a hidden message', () => {
  const steps = [
    ...exchange('a', 'b', '1'),
    ...exchange('b', 'c', '2', 'gossip'),
    ...exchange('a', 'c', '3', 'gossip'),
    ...exchange('c', 'a', '4'),
  ];
  const trace = traceOfAnnotations(steps);
  const arrangement = arranged(trace, { toggled: ['gossip'] });
  const { slice, frame } = pictureOf(arrangement);

  it('has an indirect arrow only if no other arrows give its order', () => {
    expect(slice.links).toMatchObject([{ kind: 'indirect', fromRow: 1, toRow: 2 }]);
    expect(pictureOf(arranged(trace)).slice.links).toEqual([]);
  });

  it('changes no clock, but is drawn and counted for the events that it orders, which are not concurrent', () => {
    const sent = slice.dots.find(({ row, kind }) => row === 2 && kind === 'send')!;
    const focus = describePoint(new TraceIndex(trace), arrangement, [sent.point]);
    const pictures = [null, focus].map((order) => drawDiagram(arrangement.diagram, slice, frame, order));
    expect(pictures.map((shapes) => shapes.some(({ sign }) => sign === 'indirect'))).toEqual([false, true]);
    expect(pictures[0]).toContainEqual(expect.objectContaining({ text: expect.stringContaining('Hidden messages order some events') }));
    expect(focus).toMatchObject({ clock: [0, 0, 1], counts: { before: 2, concurrent: 0, after: 1 } });
    expect(focus.clockNotes).toEqual([expect.stringMatching(/hidden messages .*: 2\.$/)]);
  });
});

describe('a long run', () => {
  const routine = Array.from({ length: 150 }, (_, id) => exchange('a', 'b', `${id}`)).flat();
  const trace = traceOfAnnotations([...routine, ...exchange('b', 'a', 'last', 'stop')]);

  it('has the same clocks with folds, and says that they count', () => {
    const [folded, open] = [arranged(trace, { folds: true }), arranged(trace)];
    const { point, clock } = pictureOf(folded).slice.dots.at(-1)!;
    const selected = [folded, open].map((each) => orderOf(each, point, pastOf(each.graph, [point])).clock);
    expect([clock, ...selected]).toEqual(Array(3).fill([151, 151]));
    expect(describePoint(new TraceIndex(trace), folded, [point]).clockNotes).toEqual([
      'This vector clock also counts the collapsed events before it: 238.',
    ]);
    expect(exportDiagram(trace, 'svg', allTime, { showsClocks: true })).toContain('>Clocks also count the collapsed events.<');
  });

  it('leaves out the clocks that have no room, and says so', () => {
    const arrangement = arranged(trace);
    const { slice, frame } = pictureOf(arrangement);
    const texts = drawDiagram(arrangement.diagram, slice, { ...frame, width: 600 }, null).filter((shape) => shape.kind === 'text');
    expect(texts.filter(({ sign }) => sign === 'clock').length).toBeLessThan((2 * 2 * 600) / 12);
    expect(texts.map(({ text }) => text)).toContain('Zoom in to see all clocks.');
  });
});

it('a clock covers the arrows behind it', () => {
  const { shapes } = pictureOf(arranged(traceOfAnnotations(exchange('a', 'b', '1'))));
  const above = shapes.slice(shapes.findLastIndex(({ sign }) => sign === 'message'));
  expect(above.filter(({ sign, kind }) => sign === 'clock' && kind === 'box')).toMatchObject(Array(2).fill({ ink: 'background' }));
});

it('an export refuses to write the clocks of too many nodes', () => {
  const trace = traceOfAnnotations(Array.from({ length: maxClockRows }, (_, id) => exchange('a', `b${id}`, '1')).flat());
  expect(() => exportDiagram(trace, 'svg', allTime, { showsClocks: true })).toThrow('expected at most 16 nodes, found 17');
});

it('a view that was stored without the switch for clocks is still valid', () => {
  const { showsClocks: _, ...options } = defaultDiagramOptions;
  const stored = (own: object) => ({ isShown: true, diagram: { options: own, range: { fromX: 0, toX: 9 }, anchor: null, selected: null } });
  expect([options, { ...options, showsClocks: 1 }].map((own) => isStoredMessages(stored(own)))).toEqual([true, false]);
});

describe('the legend', () => {
  it('has a sample of each sign', () => {
    const entries = Object.entries(legendEntries);
    expect(entries.filter(([sign, { scene }]) => !drawSample(scene).shapes.some((shape) => shape.sign === sign))).toEqual([]);
  });

  it('of an export has the signs of its picture', () => {
    const trace = traceOfAnnotations([...exchange('a', 'b', '1'), { step: 'up', node: 'b' }]);
    const namesIn = (showsClocks: boolean) => {
      const svg = exportDiagram(trace, 'svg', allTime, { showsClocks });
      return Object.entries(legendEntries).flatMap(([sign, { name }]) => (svg.includes(`>${name}<`) ? sign : []));
    };
    expect([namesIn(false), namesIn(true)]).toEqual([
      ['line', 'event', 'up'],
      ['line', 'event', 'up', 'clock'],
    ]);
  });
});
