// What the first picture of a cluster shows: its rows, the ends of its arrows, its place, its colors and its export.

import { describe, expect, it } from 'vitest';
import { opensInMessages } from '../../../src/analysis/nodes/aboutMessages.ts';
import { inOrderOfCreation, nodeName, threadName } from '../../../src/analysis/threadNames.ts';
import { exportDiagram } from '../../../src/interchange/exportDiagram.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions, findMore } from '../../../src/layout/diagram/diagram.ts';
import { drawDiagram } from '../../../src/layout/diagram/drawDiagram.ts';
import { textWidth } from '../../../src/layout/diagram/shapes.ts';
import { sliceDiagram } from '../../../src/layout/diagram/sliceDiagram.ts';
import { transportCode } from '../../../src/model/codes.ts';
import type { Invariant } from '../../../src/model/trace/nodes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { openingRange } from '../../../webview/messages/diagramRanges.ts';
import { traceOfProcesses } from '../../support/clusterRuns.ts';
import { type NodeStep, traceOfAnnotations, traceOfThreads } from '../../support/nodeRuns.ts';

const diagramOf = (trace: Trace, showsOutput = false) => arrangeTrace(trace, { ...defaultDiagramOptions, showsOutput });
const sliceOf = (trace: Trace, showsOutput = false) => sliceDiagram(diagramOf(trace, showsOutput), { fromX: -9, toX: 1e6 }, 1e6);
const rowsOf = (trace: Trace) => diagramOf(trace).diagram.nodes;
function arrowsOf(trace: Trace): readonly string[] {
  const { nodes, names } = diagramOf(trace).diagram;
  return sliceOf(trace).arrows.map(({ fromRow, toRow, name, isRefused, isInDoubt }) =>
    `${nodes[fromRow]} ${isRefused ? '✕' : isInDoubt ? '?' : '→'} ${nodes[toRow]} ${names[name].label}`.trim(),
  );
}

describe('the copies of a file', () => {
  const namesOf = (...copies: readonly Record<string, string>[]) => {
    const trace = traceOfProcesses(copies.map((traits) => ({ traits })));
    return inOrderOfCreation(trace).map((thread) => threadName(trace, thread));
  };

  it('are named and sorted by the shortest value that differs', () => {
    const copy = (port: number, id: number) => ({ 'argument 1': `${port}`, 'argument 2': `--id=${id}`, script: 'start' });
    expect(namesOf(copy(3000, 10), copy(3001, 0), copy(3002, 2))).toEqual(['node 0', 'node 2', 'node 10']);
    expect(namesOf({ script: 'b' }, { script: 'a' })).toEqual(['node a', 'node b']);
    expect(
      rowsOf(
        traceOfProcesses([
          { port: 81, calls: [80] },
          { port: 80, accepts: [80] },
        ]),
      ),
    ).toEqual(['node :80', 'node :81']);
  });

  it('are named after an argument that one of them lacks, rather than a longer value', () => {
    expect(namesOf({ port: ':3000' }, { port: ':3001', 'argument 1': '1' }, { port: ':3002', 'argument 1': '2' })).toEqual([
      'node.js',
      'node 1',
      'node 2',
    ]);
  });

  it('are named after the port that has their connections, also a copy that has none', () => {
    const trace = traceOfProcesses([
      { idlePort: 90, port: 80, accepts: [80] },
      { idlePort: 91, port: 81 },
    ]);
    expect([0, 1].map((thread) => threadName(trace, thread))).toEqual(['node :80', 'node :81']);
  });

  it('have the positions of their commands, and the name of the file that a wrapper runs', () => {
    const trace = traceOfProcesses(['2', '0', '1'].map((start) => ({ traits: { start, entry: 'app.ts' } })));
    expect([0, 1, 2].map((thread) => nodeName(trace, thread))).toEqual(['app (3rd)', 'app (1st)', 'app (2nd)']);
  });

  it('get no number that could be an id if nothing tells them apart', () => {
    const same = { traits: { 'argument 1': '***' } };
    expect(
      rowsOf(
        traceOfProcesses([
          { ...same, calls: [80] },
          { ...same, accepts: [80] },
        ]),
      ),
    ).toEqual(['node (1st)', 'node (2nd)']);
  });
});

describe('a message with one end', () => {
  const [a, b] = ['a', 'b'].map((script) => ({ traits: { script } }));

  it('ends in a cross on the line of the node that had the address, which is down from its end', () => {
    const trace = traceOfProcesses([
      { ...a, calls: [80] },
      { ...b, port: 80, endNs: 500 },
    ]);
    expect([
      arrowsOf(trace),
      sliceOf(trace)
        .bands.filter(({ isDown }) => isDown)
        .map(({ row }) => row),
    ]).toEqual([['node a ✕ node b'], [1]]);
  });

  it('goes to a peer of its own if something else has answered at that address', () => {
    const trace = traceOfProcesses([
      { ...a, calls: [80], isAnswered: true },
      { ...b, port: 80, endNs: 500 },
    ]);
    expect(rowsOf(trace)).toEqual(['node a', '127.0.0.1:80']);
  });

  it('has its name at the row of its untraced client', () => {
    const trace = traceOfProcesses([{ ...a, port: 80, accepts: [80] }]);
    expect(exportDiagram(trace, 'svg', allTime).match(/>GET \/</g)).toHaveLength(2);
  });

  it('comes from one row for all untraced clients', () => {
    const trace = traceOfProcesses([
      { ...a, port: 80, accepts: [80, 80] },
      { ...b, port: 81, accepts: [81, 81] },
    ]);
    expect(rowsOf(trace)).toEqual(['node a', 'node b', 'untraced clients']);
  });
});

const exchange = (node: number, other: number, name: string): NodeStep[] => [
  { kind: 'send', node, other, name },
  { kind: 'receive', node: other, other: node },
];

describe('at first', () => {
  it('a fold has its most frequent name as its caption, also among more messages without one', () => {
    const steps = Array.from({ length: 200 }, () => [exchange(2, 3, ''), exchange(3, 2, ''), exchange(1, 2, 'ping')]).flat(2);
    expect(sliceOf(traceOfThreads(4, steps)).folds.map(({ text }) => text)).toEqual(['ping, …']);
  });

  it('a named message hides the unnamed ones of its own link only, and only if they are fewer', () => {
    const steps = [
      exchange(0, 1, 'ping'),
      exchange(0, 1, 'ping'),
      exchange(0, 1, ''),
      exchange(1, 2, 'ping'),
      exchange(1, 2, ''),
      exchange(2, 0, ''),
      exchange(1, 0, ''),
    ];
    // The last one is a report to the creator, from a thread that has named messages for its peers.
    expect(arrowsOf(traceOfThreads(3, steps.flat())).filter((arrow) => !arrow.endsWith('ping'))).toEqual(['n1 → n2', 'n2 → n0']);
  });

  it('an upgrade is hidden, and a response is labeled with its status', () => {
    const trace = traceOfThreads(
      2,
      [0, 1, 0, 1].flatMap((node) => exchange(node, 1 - node, 'ping')),
    );
    const texts = ['GET /ws', '101 websocket for GET /ws', 'POST /vote', '200 for POST /vote'];
    const name = texts.map((_, at) => trace.strings.length + at);
    const messages = { ...trace.messages, name, status: [0, 101, 0, 200], transport: texts.map(() => transportCode.http) };
    expect(arrowsOf({ ...trace, strings: [...trace.strings, ...texts], messages })).toEqual(['n0 → n1 POST /vote', 'n1 → n0 200']);
  });

  it('a reply leaves out the name of its request, and never all of its own', () => {
    const sends = ['vote', 'voteReply', 'request', 'reply'].map((text) => ({ step: 'drop', node: 'a', to: 'b', text }));
    expect(diagramOf(traceOfAnnotations(sends)).diagram.names.map(({ label }) => label)).toEqual(['', 'vote', 'reply', 'request', 'reply']);
  });

  it('peers open in Messages, and a program that only talks to its workers does not', () => {
    const star = (last: string) =>
      [1, 2].flatMap((node) => [...exchange(0, node, 'ping'), ...exchange(node, 0, 'pong'), ...exchange(0, node, last)]);
    const chain = [...exchange(1, 2, ''), ...exchange(2, 3, '')];
    expect([star('pong'), star('ping'), chain].map((steps) => opensInMessages(traceOfThreads(4, steps)))).toEqual([false, false, true]);
  });

  it('what a node prints is on its line only if it is asked for', () => {
    const trace = traceOfProcesses([{ calls: [80], prints: 'I lead' }, { accepts: [80] }, { prints: 'a launcher' }]);
    const marksOf = (showsOutput: boolean) => sliceOf(trace, showsOutput).dots.flatMap(({ kind, text }) => (kind === 'mark' ? text : []));
    expect([marksOf(false), marksOf(true)]).toEqual([[], ['I lead']]);
  });
});

describe('a run with states', () => {
  const role = (node: string, value: string) => ({ step: 'state', node, text: JSON.stringify({ role: value }) });
  const routine = () =>
    Array.from({ length: 150 }, (_, id) => [
      { step: 'send', node: 'a', to: 'b', id: `${id}`, text: `m${id}` },
      { step: 'receive', node: 'b', id: `${id}` },
    ]).flat();
  const run = [
    role('a', 'leader'),
    role('b', 'idle'),
    role('c', 'idle'),
    ...routine(),
    role('b', 'leader'),
    role('a', 'idle'),
    ...routine(),
    role('c', 'aborted'),
    ...routine(),
  ];
  const noAbort: Invariant = { name: 'noAbort', holds: (nodes) => nodes.c?.role !== 'aborted' };
  it('opens on a fault together with the leader that follows it', () => {
    const down = { step: 'down', node: 'a' };
    const steps = [
      ...run.slice(0, 303),
      down,
      ...routine()
        .slice(0, 24)
        .map((each) => ({ ...each, id: `x${each.id}`, node: each.node === 'a' ? 'c' : 'b' })),
      role('b', 'leader'),
    ];
    expect(statesInView(traceOfAnnotations(steps), 12).texts).toEqual(['leader']);
  });

  function statesInView(trace: Trace, span = 20) {
    const { diagram } = diagramOf(trace);
    const range = openingRange(diagram, span);
    const states = sliceDiagram(diagramOf(trace), range, 1e6).dots.filter(({ kind }) => kind === 'state');
    return { texts: states.map(({ text }) => text).sort(), ...findMore(diagram, range) };
  }

  it('opens on its violation, else on the change of its leader, and says that there is more', () => {
    const more = { hasEarlier: true, hasLater: true };
    expect(statesInView({ ...traceOfAnnotations(run), invariants: [noAbort] })).toEqual({ texts: ['aborted'], ...more });
    expect(statesInView(traceOfAnnotations(run))).toEqual({ texts: ['idle', 'leader'], ...more });
    expect(statesInView(traceOfAnnotations(run.slice(0, 100)), 30)).toMatchObject({ hasEarlier: false, hasLater: false });
  });

  it('opens at its start if the change of its leader is in view from there', () => {
    const steps = [...run.slice(0, 23), role('b', 'leader'), role('a', 'idle'), ...routine().slice(20, 170)];
    expect(statesInView(traceOfAnnotations(steps), 30)).toMatchObject({ hasEarlier: false, hasLater: true });
  });

  it('has no time at the right edge, where a wider font would cut it', () => {
    const trace = traceOfAnnotations(run.slice(0, 100));
    const [{ diagram }, slice] = [diagramOf(trace), sliceOf(trace)];
    for (let width = 400; width < 600; width += 10) {
      const shapes = drawDiagram(diagram, slice, { fromX: 0, toX: 40, left: 60, width, rowHeight: 40, rows: 3 }, null);
      const times = shapes.filter(({ kind, text }) => kind === 'text' && /^\d.*s$/.test(text));
      expect(times.length).toBeGreaterThan(1);
      expect(times.filter(({ x, text }) => x + 1.1 * textWidth(text) > width)).toEqual([]);
    }
  });

  it('colors two leaders, although they outlast their follower', () => {
    const start = [...'abc'].map((node) => role(node, 'follower'));
    const { diagram } = diagramOf(traceOfAnnotations([...start, role('a', 'leader'), role('b', 'leader'), ...routine()]));
    expect(diagram.highlights.map(({ text }) => text)).toEqual(['a · leader', 'b · leader']);
  });

  it('has two leaders at once in two lanes of the overview, and a successor in the lane that is free', () => {
    const start = [...'abcde'].map((node) => role(node, 'follower'));
    const steps = [...start, role('a', 'leader'), role('b', 'leader'), role('a', 'follower'), role('c', 'leader'), ...routine()];
    expect(diagramOf(traceOfAnnotations(steps)).diagram.highlights.map(({ lane }) => lane)).toEqual([0, 1, 0]);
  });

  it('has a row for a quiet node that went down, also among too many', () => {
    const busy = Array.from({ length: 100 }, (_, at) => [role(`n${at}`, 'idle'), role(`n${at}`, 'busy')]).flat();
    expect(rowsOf(traceOfAnnotations([...busy, role('quiet', 'idle'), { step: 'down', node: 'quiet' }]))).toContain('quiet');
  });

  it('has no green band', () => {
    const trace = traceOfAnnotations([...'pqrstuvw'].map((value) => role('a', value)));
    expect(sliceOf(trace).bands.filter(({ hue }) => hue === 2 || hue === 5)).toEqual([]);
  });

  it('is exported with its title, a legend, and its violation once and in red', () => {
    const svg = exportDiagram({ ...traceOfAnnotations([...run.slice(0, 5), role('c', 'aborted')]), invariants: [noAbort] }, 'svg', allTime);
    expect(svg.match(/<text[^>]*>noAbort[^<]*/g)).toEqual([expect.stringMatching(/fill="#c4161c".*>noAbort is violated$/)]);
    expect(svg).toMatch(/>app\.ts<\/text>.*>m0<.*>m0<.*>cut of the violation</s);
  });
});

describe('the instances of a process', () => {
  /** Of three, the first calls the second. */
  function traceOfInstances(exitCode: number): Trace {
    const trace = traceOfAnnotations([{ step: 'opening' }, { step: 'opening' }]);
    const instances = [...'abc'].map((name) => ({ name, event: 0, creator: '' }));
    const deliveries = [{ send: 0, receive: 1, from: 'a', to: 'b', name: 'ping', way: 'call', isReply: false, values: '' }];
    return {
      ...trace,
      threads: trace.threads.map((each) => ({ ...each, exitCode, endNs: 1e6, node: { ...each.node, instances, deliveries } })),
    };
  }

  it('are counted if they have no messages', () => {
    expect(diagramOf(traceOfInstances(0)).diagram).toMatchObject({ nodes: ['a', 'b'], silentNodes: 1 });
  });

  it('go down with it in one column, and none is blamed', () => {
    const crosses = sliceOf(traceOfInstances(1)).dots.filter(({ kind }) => kind === 'down');
    const cross = { x: crosses[0].x, text: 'process ended · exit code 1' };
    expect(crosses).toMatchObject([cross, cross]);
  });
});
