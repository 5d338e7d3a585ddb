// The space-time diagram: its order, its cuts, its positions and its folds.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { happensBefore, indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { pastOf } from '../../../src/analysis/nodes/cuts.ts';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { exportDiagram } from '../../../src/interchange/exportDiagram.ts';
import { type Arrangement, arrange } from '../../../src/layout/diagram/arrange.ts';
import { shownCode } from '../../../src/layout/diagram/choosePoints.ts';
import { defaultDiagramOptions, diagramAxes } from '../../../src/layout/diagram/diagram.ts';
import { isEvent } from '../../../src/layout/diagram/drawnClocks.ts';
import { orderOf } from '../../../src/layout/diagram/orderOf.ts';
import { sliceDiagram } from '../../../src/layout/diagram/sliceDiagram.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { arbitrarySteps, type NodeStep, runOfAnnotations, traceOfAnnotations, traceOfThreads } from '../../support/nodeRuns.ts';
import { byEffort } from '../../support/thorough.ts';

const toggled = fc.subarray(['ping', 'pong', '']);
const drawnPoints = ({ shown }: Arrangement) => [...shown.keys()].filter((point) => shown[point] >= shownCode.drawn);
const whole = (arrangement: Arrangement, maxDots = 1e6) => sliceDiagram(arrangement, { fromX: -1e9, toX: 1e12 }, maxDots);
const exchange = (from: string, to: string, id: string, text = 'ping') => [
  { step: 'send', node: from, to, id, text },
  { step: 'receive', node: to, id },
];
const routine = (count: number) => Array.from({ length: count }, (_, id) => exchange('a', 'b', `${id}`)).flat();

it('a message has the same color in runs with other counts and another order, and differs from the others', () => {
  const huesIn = (...texts: string[]) => {
    const graph = graphOf(traceOfAnnotations(texts.flatMap((text, id) => exchange('a', 'b', `${id}`, text))));
    return Object.fromEntries(arrange(graph, defaultDiagramOptions).diagram.names.flatMap(({ text, hue }) => (text ? [[text, hue]] : [])));
  };
  const hues = huesIn('vote', 'vote', 'append', 'probe');
  expect(huesIn('probe', 'probe', 'append', 'append', 'append', 'vote')).toEqual(hues);
  expect(new Set(Object.values(hues)).size).toBe(3);
});

it('of more names than colors, the most frequent ones differ', () => {
  const frequent = ['appendEntries', 'heartbeat', 'vote', 'probe', 'read', 'write'];
  const texts = [...frequent, ...frequent, 'b', 'c', 'd', 'e', 'f', 'g'];
  const { names } = arrange(
    graphOf(traceOfAnnotations(texts.flatMap((text, id) => exchange('a', 'b', `${id}`, text)))),
    defaultDiagramOptions,
  ).diagram;
  expect(new Set(names.filter(({ count }) => count === 2).map(({ hue }) => hue)).size).toBe(6);
});

it('opens at the mark that the program has declared', () => {
  const steps = [
    { step: 'opening', text: 'Shop', to: 'messages', id: 'broken' },
    ...routine(50),
    { step: 'mark', node: 'a', text: 'line broken' },
  ];
  const arrangement = arrange(graphOf(traceOfAnnotations([{ step: 'mark', node: 'a', text: 'open' }, ...steps])), defaultDiagramOptions);
  expect(arrangement.diagram.startX).toBe(whole(arrangement).dots.findLast(({ text }) => text === 'line broken')!.x);
});

describe('properties', () => {
  it('a selection orders the events exactly as the full clocks do, also through hidden messages, and its clock claims no more', async () => {
    const property = fc.property(arbitrarySteps(4, 60), toggled, (steps, names) => {
      const trace = traceOfThreads(4, steps);
      const [graph, full] = [graphOf(trace), indexClocks(trace)];
      const arrangement = arrange(graph, { ...defaultDiagramOptions, toggled: names });
      const points = drawnPoints(arrangement).filter((point) => isEvent(arrangement, point));
      const clocks = points.map((point) => orderOf(arrangement, point, pastOf(graph, [point])));
      const wrong = clocks.flatMap((a) =>
        clocks.filter((b) => {
          const isBefore = happensBefore(full, graph.points.event[a.point], graph.points.event[b.point]);
          const isInPast = a !== b && a.point <= b.past[arrangement.rowOf[graph.points.node[a.point]]];
          const isLower = a !== b && a.clock.every((value, row) => value <= b.clock[row]);
          return isInPast !== isBefore || (b.orderedByHidden === 0 ? isLower !== isBefore : isLower && !isBefore);
        }),
      );
      expect(wrong).toEqual([]);
      for (const { point, counts } of clocks) {
        const after = points.filter((other) => happensBefore(full, graph.points.event[point], graph.points.event[other]));
        expect([counts.after, counts.before + counts.concurrent + counts.after]).toEqual([after.length, points.length - 1]);
      }
    });
    await fc.assert(property, { numRuns: byEffort(30, 60) });
  });

  it('every cut is consistent: it has the send of each of its receives', async () => {
    const property = fc.property(arbitrarySteps(4, 80), fc.array(fc.nat(), { minLength: 1, maxLength: 3 }), (steps, picks) => {
      const graph = graphOf(traceOfThreads(4, steps));
      const { count, node } = graph.points;
      const cut = pastOf(
        graph,
        picks.map((pick) => pick % count),
      );
      const isIn = (point: number) => point <= cut[node[point]];
      const { send, receive } = graph.messages;
      expect([...receive.keys()].filter((at) => receive[at] >= 0 && isIn(receive[at]) && !isIn(send[at]))).toEqual([]);
    });
    await fc.assert(property);
  });

  it('no arrow points backwards, even if the clocks of the threads differ', async () => {
    const skews = fc.array(fc.nat(20_000), { minLength: 4, maxLength: 4 });
    const property = fc.property(arbitrarySteps(4, 120), skews, toggled, fc.constantFrom(...diagramAxes), (steps, skew, names, axis) => {
      const { arrows } = whole(arrange(graphOf(traceOfThreads(4, steps, skew)), { ...defaultDiagramOptions, axis, toggled: names }));
      expect(arrows.filter(({ fromX, toX }) => (axis === 'logical' ? toX <= fromX : toX < fromX))).toEqual([]);
    });
    await fc.assert(property);
  });

  it('folding hides no change of a band, and each message is drawn or counted', async () => {
    let folds = 0;
    const states = fc.array(fc.tuple(fc.nat(900), fc.nat(2), fc.constantFrom('a', 'b', 'c')), { maxLength: 8 });
    const runs = arbitrarySteps(3, 900, 0);
    // Random runs can all be too short for folds.
    const examples = await fc.sample(fc.tuple(runs, states), { seed: 1, numRuns: 15 });
    const property = fc.property(runs, states, (messages, changes) => {
      const steps: NodeStep[] = [...messages];
      for (const [at, node, role] of changes) steps.splice(at, 0, { kind: 'state', node, state: { role } });
      const graph = graphOf(traceOfThreads(3, steps));
      const [folded, open] = [true, false].map((isFolded) => whole(arrange(graph, { ...defaultDiagramOptions, folds: isFolded })));
      const changesIn = ({ dots }: typeof open) =>
        dots
          .filter(({ kind }) => kind === 'state')
          .map(({ point, text }) => `${point} ${text}`)
          .sort();
      expect(changesIn(folded)).toEqual(changesIn(open));
      const isOutside = (x: number) => folded.folds.every(({ fromX, toX }) => x < fromX || x > toX);
      expect(folded.bands.filter(({ fromX }) => !isOutside(fromX))).toEqual([]);
      const counted = folded.folds.reduce((sum, { count }) => sum + count, 0);
      expect(counted + folded.arrows.filter(({ fromX }) => isOutside(fromX)).length).toBe(open.arrows.length);
      folds += folded.folds.length;
    });
    await fc.assert(property, { examples, numRuns: examples.length + byEffort(20, 40) });
    expect(folds).toBeGreaterThan(10);
  });
});

describe('declared messages', () => {
  const arrowsOf = (annotations: readonly object[]) => {
    const arrangement = arrange(graphOf(traceOfAnnotations(annotations)), defaultDiagramOptions);
    const { nodes, names } = arrangement.diagram;
    return whole(arrangement).arrows.map(
      ({ fromRow, toRow, name, isLost }) => `${nodes[fromRow] ?? '?'} ${isLost ? '✕' : '→'} ${nodes[toRow]} ${names[name].text}`,
    );
  };

  it('are lost if they are dropped or never received, and a duplicate arrives twice', () => {
    const annotations = [
      ...exchange('a', 'b', '1'),
      { step: 'receive', node: 'b', id: '1' },
      { step: 'send', node: 'b', to: 'a', id: '1', text: 'never' },
      { step: 'drop', node: 'a', to: 'c', text: 'dropped' },
      { step: 'receive', node: 'c', id: 'unknown' },
    ];
    expect(arrowsOf(annotations)).toEqual(['a → b ping', 'a → b ping', 'b ✕ a never', 'a ✕ c dropped', '? → c ']);
  });

  it('sends of one name to several nodes are an event each', () => {
    const sends = ['b', 'c', 'b'].map((to, id) => ({ step: 'send', node: 'a', to, id: `${id}`, text: 'hello' }));
    const { kind, count } = graphOf(traceOfAnnotations(sends)).points;
    expect(kind.subarray(0, count).filter((code) => code === pointCode.send)).toHaveLength(3);
  });

  it('that a timer sends stand where they were sent, and not at the left', () => {
    const late = [...routine(20), ...exchange('c', 'a', 'late', 'tick')];
    const { arrows } = whole(arrange(graphOf(traceOfAnnotations(late)), defaultDiagramOptions));
    expect(arrows[20].fromX).toBeGreaterThan(arrows[15].fromX);
  });

  it('have the time of their simulation', () => {
    const [send, receive] = exchange('a', 'b', '1');
    const graph = graphOf(
      traceOfAnnotations([
        { ...send, ownTime: 5001 },
        { ...receive, ownTime: 90_001 },
      ]),
    );
    expect(whole(arrange(graph, { ...defaultDiagramOptions, axis: 'real' })).arrows).toMatchObject([{ fromX: 5e6, toX: 90e6 }]);
  });
});

describe('a long run', () => {
  const annotations = [...routine(300), { step: 'down', node: 'b', text: 'crashed' }, { step: 'up', node: 'b' }, ...routine(300)];
  const arrangement = arrange(graphOf(traceOfAnnotations(annotations)), defaultDiagramOptions);

  it('opens at the first fault, between two folds, and its node is hatched until it is back', () => {
    const { dots, folds, bands } = whole(arrangement);
    const [down, up] = dots.filter(({ kind }) => kind === 'down' || kind === 'up');
    expect([arrangement.diagram.startX, folds.map(({ toX }) => toX < down.x)]).toEqual([down.x, [true, false]]);
    expect(bands.filter(({ isDown }) => isDown)).toMatchObject([{ fromX: down.x, toX: up.x, text: 'crashed' }]);
  });

  it('counts the events of a range that has too many to draw', () => {
    const { density, arrows, dots } = whole(arrange(arrangement.graph, { ...defaultDiagramOptions, folds: false }), 100);
    expect([density!.flat().reduce((sum, count) => sum + count), arrows, dots.map(({ kind }) => kind)]).toEqual([1200, [], ['down', 'up']]);
  });
});

describe('exports', () => {
  const trace = traceOfAnnotations(exchange('<b>&; end', 'wrap:x', '1', '</text>#35;\nNote'));

  it('keep names as text', () => {
    expect(exportDiagram(trace, 'mermaid', allTime)).toBe(
      'sequenceDiagram\n  participant n0 as #60;b#62;#38;#59; end\n  participant n1 as wrap#58;x\n  n0->>n1: #60;/text#62;#35;35#59;#10;Note\n',
    );
    const svg = exportDiagram(trace, 'svg', allTime);
    expect([svg.includes('&#60;b&#62;&#38;; end'), /<b>|<\/text>#/.test(svg)]).toEqual([true, false]);
  });

  it('do not draw a message as delivered if its arrival is unknown', () => {
    const remote = traceOfAnnotations([{ step: 'send', node: 'a', to: 'browser', id: '1', text: 'push' }]);
    expect(exportDiagram(remote, 'mermaid', allTime)).toContain('n0->n1: push ?');
  });

  it('say when Mermaid would refuse the diagram', () => {
    const rare = Array.from({ length: 2500 }, (_, id) => exchange('a', 'b', `${id}`, `a long name of a message ${id % 150}`)).flat();
    expect(() => exportDiagram(traceOfAnnotations(rare), 'mermaid', allTime)).toThrow(/too large for Mermaid/);
  });
});

it('the first part of a large trace has a diagram while the rest is being read, and claims no loss', async () => {
  const turns: (() => void)[] = [];
  const source = openRun(runOfAnnotations(routine(100_001)), () => new Promise((resume) => turns.push(resume)))();
  await source.overview();
  // The first pause, before a view is prepared, stays in the list. The second one is that of the reading.
  turns.pop()!();
  await expect.poll(() => turns).toHaveLength(2);
  turns.pop()!();
  await expect.poll(() => turns).toHaveLength(2);
  const { isPartial, names } = await source.diagram(defaultDiagramOptions);
  expect([isPartial, names[1].count > 0, names[1].count < 10_000, names[1].lost]).toEqual([true, true, true, 0]);
});

it('a request is no reply, whatever its path ends with', () => {
  const graph = graphOf(traceOfAnnotations(exchange('a', 'b', '1', 'GET /lastResponse')));
  expect(arrange(graph, defaultDiagramOptions).diagram.names.at(-1)).toMatchObject({ text: 'GET /lastResponse', isReply: false });
});
