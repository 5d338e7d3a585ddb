// Finds the nodes about which an invariant has learned nothing, although it has about their peers.

import type { SimulatedNode } from './stage.ts';

export type NodeEvidence = Pick<SimulatedNode, 'id' | 'name' | 'program' | 'isServer' | 'hasRun' | 'stateFields'>;

/** Adds the nodes of one run to those of a search, by their ids. */
export function addNodes(known: Map<string, NodeEvidence>, nodes: readonly NodeEvidence[]): void {
  for (const { id, name, program, isServer, hasRun, stateFields } of nodes) {
    const before = known.get(id);
    const fields = new Set([...(before?.stateFields ?? []), ...stateFields]);
    if (hasRun) known.set(id, { id, name, program, isServer, hasRun, ...before, stateFields: fields });
  }
}

/** A client or a launcher is no peer of the nodes, even if it is in the same file. */
export function namesWithout(field: string, nodes: readonly NodeEvidence[]): readonly string[] {
  const groupOf = ({ id, isServer, program }: NodeEvidence): string => `${isServer ? 'server' : id === 'main' ? id : 'child'} ${program}`;
  const groups = new Set(nodes.filter(({ stateFields }) => stateFields.has(field)).map(groupOf));
  return nodes.filter((node) => node.hasRun && !node.stateFields.has(field) && groups.has(groupOf(node))).map(({ name }) => name);
}
