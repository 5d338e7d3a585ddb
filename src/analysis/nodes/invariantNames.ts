// Finds the names that make the result of an invariant unreliable: fields that no node has, and names that several nodes share.

import { addFieldsRead } from '../../model/trace/fieldsRead.ts';
import type { Invariant } from '../../model/trace/nodes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Lattice, stateAt, visitRun } from './searchCuts.ts';

/** Of nodes, in all cuts together. In a larger run, evenly spaced cuts show which fields an invariant reads. */
const maxProbedStates = 200_000;

/** The fields that it reads in the states through which the run has gone, and that no node has ever had. */
export function findAbsentFields(lattice: Lattice, invariant: Invariant): readonly string[] {
  const read = new Set<string>();
  const stride = Math.ceil((lattice.changes.length * lattice.names.length) / maxProbedStates);
  let count = 0;
  visitRun(lattice, (cut) => {
    const state = count++ % stride === 0 ? stateAt(lattice, cut) : null;
    if (state !== null) addFieldsRead(read, invariant, state);
    return true;
  });
  return [...read].filter((name) => !lattice.changes.some(({ status }) => status !== null && status !== 'down' && name in status));
}

/** The names that several threads have given themselves at once, or under which several have published the states of their inner nodes. */
export function findSharedNames({ threads }: Trace): readonly string[] {
  const own = threads.flatMap(({ node }) => (node?.name && node.predecessor < 0 ? node.name : []));
  const shared = [...Map.groupBy(own, (name) => name)].flatMap(([name, { length }]) => (length > 1 ? name : []));
  const usedUntilNs = new Map<string, number>();
  for (const { node, startNs, endNs } of threads.toSorted((a, b) => a.startNs - b.startNs)) {
    // The graph tells the instances of different threads apart.
    const distinct = new Set(['', node?.name, ...(node?.instances ?? []).map(({ name }) => name)]);
    const inner = node?.annotations.filter((each) => each.step === 'state' && !distinct.has(each.node)) ?? [];
    for (const name of new Set(inner.map((each) => each.node))) {
      if (startNs < (usedUntilNs.get(name) ?? startNs)) shared.push(name);
      usedUntilNs.set(name, endNs);
    }
  }
  return shared;
}
