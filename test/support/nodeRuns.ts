// Builds traces of nodes that exchange messages and change their states, from a list of steps.

import * as fc from 'fast-check';
import { observationTypes } from '../../src/model/facts/observations.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { codeOf, transports } from '../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { replay } from '../../src/replay/replay.ts';
import { segmentOf, testManifest } from './recordStream.ts';

/** `receive`: the oldest message from `other` that is on its way, if there is one. */
export type NodeStep =
  | { readonly kind: 'send'; readonly node: number; readonly other: number; readonly name: string }
  | { readonly kind: 'receive'; readonly node: number; readonly other: number }
  | { readonly kind: 'state'; readonly node: number; readonly state: object };

export function arbitrarySteps(nodes: number, maxLength: number, stateWeight = 1): fc.Arbitrary<NodeStep[]> {
  const node = fc.nat(nodes - 1);
  const name = fc.constantFrom('ping', 'ping', 'ping', 'pong', 'pong', '');
  const state = fc.record({ role: fc.constantFrom('a', 'b'), count: fc.nat(3) });
  const step = fc.oneof(
    { weight: 10, arbitrary: fc.record({ kind: fc.constant('send'), node, other: node, name }) },
    { weight: 12, arbitrary: fc.record({ kind: fc.constant('receive'), node, other: node }) },
    { weight: stateWeight, arbitrary: fc.record({ kind: fc.constant('state'), node, state }) },
  );
  return fc.array(step, { maxLength, size: 'max' });
}

export function annotate(records: RecordWriter, timeNs: number, fields: object): void {
  const { code, fields: type } = observationTypes.annotation;
  records.observation(timeNs, code, 0, type.encode(fields));
}

/** Each node is a thread, with a channel to each other one. `skewNs`: added to the clock of each thread. */
export function traceOfThreads(nodes: number, steps: readonly NodeStep[], skewNs: readonly number[] = []): Trace {
  const waiting = new Map<string, number>();
  const taken = steps.filter((step) => {
    if (step.kind === 'state') return true;
    const key = step.kind === 'send' ? `${step.node} ${step.other}` : `${step.other} ${step.node}`;
    const count = (waiting.get(key) ?? 0) + (step.kind === 'send' ? 1 : -1);
    if (count >= 0) waiting.set(key, count);
    return count >= 0 && step.node !== step.other;
  });
  const segments = Array.from({ length: nodes }, (_, node) =>
    segmentOf({ threadId: node, name: `n${node}` }, (records) => {
      for (let other = 0; other < nodes; other++)
        records.endpoint(
          codeOf(transports, 'messagePort'),
          `0.${Math.min(node, other) * nodes + Math.max(node, other)}${node < other ? 'a' : 'b'}`,
        );
      for (const name of ['ping', 'pong']) records.string(name);
      for (const [at, step] of taken.entries()) if (step.node === node) write(records, 1000 * (at + 1) + (skewNs[node] ?? 0), step);
      records.end(1e9, 0, 0);
    }),
  );
  return replay({ ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } }, segments);
}

function write(records: RecordWriter, timeNs: number, step: NodeStep): void {
  if (step.kind === 'state') annotate(records, timeNs, { step: 'state', isThread: true, text: JSON.stringify(step.state) });
  else records[step.kind](timeNs, step.other + 1, 0, []);
  if (step.kind === 'send' && step.name !== '')
    records.observation(timeNs, observationTypes.messageName.code, 0, [step.name === 'ping' ? 1 : 2]);
}

/** All nodes are in one thread. Each annotation has the fields of its observation. */
export function runOfAnnotations(annotations: readonly object[]) {
  const segment = segmentOf({}, (records) => {
    for (const [at, fields] of annotations.entries()) annotate(records, 1000 * (at + 1), fields);
    records.end(1e9, 0, 0);
  });
  return {
    manifest: { ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } },
    threads: [{ ...segment, frames: [{ ...segment.frames[0], records: annotations.length }] }],
    damage: null,
  };
}

export function traceOfAnnotations(annotations: readonly object[]): Trace {
  const { manifest, threads } = runOfAnnotations(annotations);
  return replay(manifest, threads);
}
