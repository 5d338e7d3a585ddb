// Finds the nodes about which an invariant has learned nothing, although it has about others.

import { isPortId } from '../../model/schedule/innerNodes.ts';
import type { SimulatedNode } from './stage.ts';

export type NodeEvidence = Pick<SimulatedNode, 'id' | 'name' | 'declaredName' | 'isServer' | 'hasRun' | 'stateFields'>;

/** Adds the nodes of one run to those of a search, by their ids. */
export function addNodes(known: Map<string, NodeEvidence>, nodes: readonly NodeEvidence[]): void {
  for (const { id, name, declaredName, isServer, hasRun, stateFields } of nodes) {
    const before = known.get(id);
    const fields = new Set([...(before?.stateFields ?? []), ...stateFields]);
    if (hasRun)
      known.set(id, { id, name, declaredName, hasRun, ...before, isServer: isServer || before?.isServer === true, stateFields: fields });
  }
}

/**
 * Every server is expected to have the field, whatever program it runs. If a node that is no server has it, all child processes and
 * workers are expected to have it too. A field that no node has is left to other doubts.
 */
export function namesWithout(field: string, nodes: readonly NodeEvidence[]): readonly string[] {
  const holders = nodes.filter(({ stateFields }) => stateFields.has(field));
  if (holders.length === 0) return [];
  const countsChildren = holders.some(({ isServer }) => !isServer);
  const expected = nodes.filter(({ id, isServer, hasRun }) => hasRun && !isPortId(id) && (isServer || (countsChildren && id !== 'main')));
  return expected.filter((node) => !node.stateFields.has(field) && !isDeclaredClient(node)).map(({ name }) => name);
}

/** A main program whose annotations give it a name but no state. It may listen too, to find free ports or as a proxy. */
function isDeclaredClient({ id, declaredName, stateFields }: NodeEvidence): boolean {
  return id === 'main' && declaredName !== '' && stateFields.size === 0;
}
