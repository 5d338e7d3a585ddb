// The search for a consistent cut that violates an invariant.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { happensBefore, indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { checkInvariant, checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { type GlobalState, latticeOf, visitCuts } from '../../../src/analysis/nodes/searchCuts.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { arbitrarySteps, type NodeStep, traceOfAnnotations, traceOfThreads } from '../../support/nodeRuns.ts';

const oneLeader = {
  name: 'oneLeader',
  holds: (nodes: GlobalState) => Object.values(nodes).filter(({ role }) => role === 'leader').length < 2,
};
const role = (node: number, name: string): NodeStep => ({ kind: 'state', node, state: { role: name } });
const handOver: NodeStep[] = [
  { kind: 'send', node: 0, other: 1, name: 'ping' },
  { kind: 'receive', node: 1, other: 0 },
];
const resultOf = (trace: Trace, invariant = oneLeader) => checkInvariants({ ...trace, invariants: [invariant] })[0];

it('property: the search visits each cut once that brute force with the full clocks finds, the earlier ones first @variant', async () => {
  const property = fc.property(arbitrarySteps(3, 40, 8), (steps) => {
    const trace = traceOfThreads(3, steps);
    const [graph, clocks] = [graphOf(trace), indexClocks(trace)];
    const lattice = latticeOf(graph)!;
    const events = lattice.byMember.map((changes) => changes.map(({ point }) => graph.points.event[point]));
    const all = events.reduce(
      (cuts: number[][], own) => cuts.flatMap((cut) => Array.from({ length: own.length + 1 }, (_, count) => [...cut, count])),
      [[]],
    );
    const isConsistent = (cut: number[]) =>
      events.every(
        (own, a) =>
          cut[a] === own.length || events.every((other, b) => cut[b] === 0 || !happensBefore(clocks, own[cut[a]], other[cut[b] - 1])),
      );
    const visited: number[][] = [];
    visitCuts(lattice, (cut) => visited.push([...cut]) > 0);
    expect(visited.map(String).sort()).toEqual(all.slice(1).filter(isConsistent).map(String).sort());
    const latest = visited.map((cut) => Math.max(...cut.map((count, member) => lattice.byMember[member][count - 1]?.point ?? -1)));
    expect(latest).toEqual(latest.toSorted((a, b) => a - b));
  });
  await fc.assert(property);
});

it.each<readonly [string, readonly NodeStep[]]>([
  ['violated', [role(0, 'leader'), role(1, 'leader'), role(0, 'follower')]],
  ['possible', [role(0, 'leader'), role(0, 'follower'), role(1, 'leader')]],
  ['holds', [role(0, 'leader'), role(0, 'follower'), ...handOver, role(1, 'leader')]],
  ['unknown', handOver],
])('an invariant can be %s', (result, steps) => {
  expect(resultOf(traceOfThreads(2, steps)).result).toBe(result);
});

it('says that the budget has ended the search', () => {
  const lattice = latticeOf(
    graphOf(
      traceOfThreads(
        2,
        [0, 1, 0, 1, 0, 1].map((node, at) => role(node, `${at}`)),
      ),
    ),
  )!;
  expect([14, 15].map((budget) => checkInvariant(lattice, oneLeader, budget))).toMatchObject([
    { result: 'unknown', cuts: 14 },
    { result: 'holds', cuts: 15 },
  ]);
});

it('does not search other orders if records are missing', () => {
  const trace = traceOfThreads(2, [role(0, 'leader'), role(0, 'follower'), role(1, 'leader')]);
  expect(resultOf({ ...trace, header: { ...trace.header, level: 'watch' } }).result).toBe('unknown');
});

it('a predicate that returns no boolean is broken, and does not hold', () => {
  expect(resultOf(traceOfThreads(1, [role(0, 'leader')]), { name: 'lazy', holds: (async () => true) as never }).result).toBe('broken');
});

const knowsLeader = { name: 'knowsLeader', holds: (nodes: GlobalState) => nodes.b === undefined || nodes.a !== undefined };
const declaredRole = (node: string, name: string, more = {}) => ({ step: 'state', node, text: JSON.stringify({ role: name }), ...more });

it('the end of a simulation is no state of it', () => {
  expect(resultOf(traceOfAnnotations([declaredRole('a', 'leader'), declaredRole('b', 'follower')]), knowsLeader).result).toBe('holds');
});

it('after lost records, a node whose state has not been repeated yet is not missing', () => {
  const trace = traceOfAnnotations([declaredRole('b', 'follower'), declaredRole('a', 'leader')]);
  const results = [0, 1].map((dropped) => resultOf({ ...trace, header: { ...trace.header, dropped } }, knowsLeader).result);
  expect(results).toEqual(['violated', 'unknown']);
});

it("the program's own time decides what was at the same time", () => {
  const steps = [
    declaredRole('a', 'leader', { ownTime: 1 }),
    declaredRole('b', 'leader', { ownTime: 20 }),
    declaredRole('a', 'follower', { ownTime: 10 }),
  ];
  expect(resultOf(traceOfAnnotations(steps)).result).toBe('possible');
});

it('names a field that an invariant reads and no node ever has, and keeps the result', () => {
  const term: NodeStep = { kind: 'state', node: 0, state: { term: 1 } };
  const blind = resultOf(traceOfThreads(2, [term, ...handOver]));
  expect([blind.result, JSON.stringify(blind.message)]).toEqual(['holds', expect.stringMatching(/no node has ever had.*"role"/)]);
  expect(JSON.stringify(resultOf(traceOfThreads(2, [term, ...handOver, role(1, 'leader')])).message)).not.toContain('ever had');
});

const leaders = (nodes: GlobalState) => Object.values(nodes).filter((state) => state.role === 'leader').length;

it.each<readonly [string, readonly string[], (nodes: GlobalState) => boolean, string]>([
  ['reads it', ['leader', '?'], oneLeader.holds, 'unknown'],
  ['clones it', ['leader', '?'], (nodes) => oneLeader.holds(structuredClone(nodes)), 'unknown'],
  ['is false only because of it', ['leader', '?'], (nodes) => Object.values(nodes).every((state) => state.role === 'leader'), 'unknown'],
  ['misses a leader', ['?', '?'], (nodes) => leaders(nodes) === 1, 'unknown'],
  ['is false without it', ['?', 'leader', 'leader'], oneLeader.holds, 'violated'],
  ['does not read it', ['leader', '?'], (nodes) => Object.keys(nodes).length < 3, 'holds'],
])('with an unknown state, an invariant that %s', (_, roles, holds, expected) => {
  const steps = roles.map((name, node) => role(node, name));
  const { result, message } = resultOf(traceOfThreads(roles.length, steps), { name: 'check', holds });
  expect([result, JSON.stringify(message).includes('read an unrecorded value')]).toEqual([expected, expected === 'unknown']);
});
