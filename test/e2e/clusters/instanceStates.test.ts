// The states of nodes that share a thread.

import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { labelStates } from '../../../src/layout/diagram/bandLabels.ts';
import type { Invariant } from '../../../src/model/trace/nodes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

let trace: Trace;

beforeAll(async () => {
  const options = ['--level=full', '--node-state=role', '--instances=Desk,Door,Bell,lamp'];
  const ended = await record([...options, 'instanceStates.ts'], { node: process.execPath, cwd: join(programs, 'nodes') });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  ({ trace } = loadTrace(ended.trace));
});

it('each instance has the band of its own field, variable or replaced state', () => {
  const graph = graphOf(trace);
  const [{ points, nodes }, labels] = [graph, labelStates(graph)];
  const bandOf = (node: number) =>
    [...points.detail].flatMap((state, at) => (points.node[at] === node && points.kind[at] === pointCode.state ? labels[state]!.text : []));
  expect(Object.fromEntries(nodes.map(({ name }, node) => [name, bandOf(node).join()]))).toMatchObject({
    'Desk 7': 'Waiting,Serving',
    'Desk 8': 'Waiting,Serving',
    'Door (1st)': 'closed,open',
    'Door (2nd)': 'closed',
    hall: 'off,hall on',
    porch: 'off',
    'Bell 0': 'silent',
    'Bell 19': 'silent,ringing',
  });
});

it('an invariant gets the instances by name, and an enum as its number', () => {
  const invariant: Invariant = { name: 'oneServes', holds: (nodes) => nodes['Desk 7']?.role !== 1 || nodes['Desk 8']?.role !== 1 };
  expect(checkInvariants({ ...trace, invariants: [invariant] })).toMatchObject([{ result: 'violated' }]);
});

it('with a message from an unknown sender, no other order of the instances counts as possible', () => {
  const isKept = ({ node }: { node?: string }) => /^(Desk|Door)/.test(node ?? '');
  const [thread] = trace.threads;
  const annotations = thread.node.annotations.filter(isKept);
  const countStates = (further: readonly object[]): number => {
    const seen = new Set<string>();
    const threads = [{ ...thread, node: { ...thread.node, annotations, deliveries: [...thread.node.deliveries, ...further] } }];
    checkInvariants({ ...trace, threads, invariants: [{ name: 'all', holds: (nodes) => seen.add(JSON.stringify(nodes)) && true }] });
    return seen.size;
  };
  const unknown = { send: -1, receive: 0, from: null, to: 'Desk 7', name: 'copy', way: 'queued', isReply: false, values: '' };
  const [first, second] = [countStates([]), countStates([unknown])];
  expect(second).toBeGreaterThan(1);
  expect(second).toBeLessThanOrEqual(annotations.length + 1);
  expect(first).toBeGreaterThan(second);
});
