// Which node an invariant gets for a name.

import { expect, it } from 'vitest';
import { checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import type { Invariant, ThreadNode } from '../../../src/model/trace/nodes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { translateText } from '../../../src/text/translate.ts';
import { annotate } from '../../support/nodeRuns.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

/** A program starts one worker.js for each id, which is its argument and its state. With `inner`, it publishes that for these nodes. */
function traceOfWorkers(ids: readonly string[], inner: readonly string[] = ['']): Trace {
  const { trait } = observationTypes;
  const workers = ids.map((id, at) =>
    segmentOf({ pid: 11 + at, name: 'worker.js', startNs: 1 + at }, (records) => {
      records.observation(10, trait.code, 0, trait.fields.encode({ key: 'argument 0', value: id }));
      for (const node of inner) annotate(records, 1000 + at, { step: 'state', node, isThread: node === '', text: JSON.stringify({ id }) });
      records.end(1e9, 0, 0);
    }),
  );
  const main = segmentOf({ pid: 10, name: 'main.js', startNs: 0 }, (records) => records.end(1e9, 0, 0));
  return replay({ ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } }, [main, ...workers]);
}

function withNames(trace: Trace, ...names: readonly Partial<ThreadNode>[]): Trace {
  return { ...trace, threads: trace.threads.map((each, at) => (each.node ? { ...each, node: { ...each.node, ...names[at - 1] } } : each)) };
}

const resultOf = (trace: Trace, holds: Invariant['holds']) =>
  checkInvariants({ ...trace, invariants: [{ name: 'rule', holds }] })[0].result;
const atMostOne: Invariant['holds'] = (nodes) => Object.keys(nodes).length < 2;

it('a name means the node that has it in the diagram, also if it looks like a position', () => {
  const trace = traceOfWorkers(['0', '1', '2']);
  expect(resultOf(trace, (nodes) => nodes['worker 1']?.id !== '1')).toBe('violated');
  // It is missing from the first cuts, which is no error.
  expect(resultOf(trace, (nodes) => nodes['worker 1']?.id !== '0')).toBe('holds');
});

it.each<Invariant['holds']>([
  (nodes) => nodes['worker 3']?.id !== '2',
  (nodes) => 'worker 3' in nodes,
  (nodes) => nodes['worker 3'].id === '2',
])('a name that no node has is an error that lists the names: %$', (holds) => {
  const trace = traceOfWorkers(['0', '1', '2']);
  const [{ result, message }] = checkInvariants({ ...trace, invariants: [{ name: 'rule', holds }] });
  expect([result, translateText(message)]).toEqual([
    'broken',
    'rule reads the node "worker 3", but no node has that name. Use one of these names: "main.js", "worker 0", "worker 1", "worker 2".',
  ]);
  expect(resultOf({ ...trace, header: { ...trace.header, isRunning: true } }, holds)).toBe('unknown');
});

it('an invariant that only lists the nodes gets the names of the diagram', () => {
  expect(resultOf(traceOfWorkers(['0', '1']), (nodes) => Object.entries(nodes).every(([name, { id }]) => name === `worker ${id}`))).toBe(
    'holds',
  );
});

it('a title that is the name of another node does not hide that node', () => {
  expect(resultOf(withNames(traceOfWorkers(['a', 'b']), { title: 'worker b' }), atMostOne)).toBe('violated');
});

it('two threads with one name both count, and an invariant that asks for that name is not checked', () => {
  const trace = withNames(traceOfWorkers(['a', 'b']), { name: 'server' }, { name: 'server' });
  expect([resultOf(trace, atMostOne), resultOf(trace, (nodes) => nodes.server === undefined)]).toEqual(['violated', 'unknown']);
});

it('nothing is said to hold if two threads publish states under the same names', () => {
  expect(resultOf(traceOfWorkers(['a', 'b'], ['x', 'y']), (nodes) => Object.keys(nodes).length < 3)).toBe('unknown');
});
