// Lets `--expect` mean the state that the diagram shows, if the name of a field alone fits several objects.

import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { graphOf } from '../../../analysis/nodes/graphOf.ts';
import { type NodeGraph, pointCode } from '../../../analysis/nodes/nodeGraph.ts';
import { ownersOfSpelled } from '../../../analysis/nodes/parseState.ts';
import { keyOfField } from '../../../explore/cluster/expectations.ts';
import { loadTrace } from '../../../host/traces/loadTrace.ts';
import { canChoose } from '../../../model/contract/chosenFields.ts';
import type { RunRules } from '../../../model/schedule/faults.ts';
import { NotSimulatedError } from '../../../model/schedule/machine.ts';
import { makeTemporaryFolder, removeOwn } from '../../../ownFiles/ownFiles.ts';
import type { Checks } from './options.ts';
import { Session, type SessionRequest } from './session.ts';

/** A field of `--expect` could not be read in the run without faults. */
export class UnreadFieldError extends NotSimulatedError {
  /** As the invariant names it. */
  readonly field: string;

  constructor(message: string, field: string) {
    super(message);
    this.field = field;
  }
}

/** Records a run without chosen states. Resolves to checks that follow its band `field`, or to null if no choice would do that. */
export async function followBand(request: SessionRequest, rules: RunRules, field: string): Promise<Checks | null> {
  const { checks } = request;
  const { stateFields = [], instances } = checks.fields;
  const isChosen = field !== keyOfField(field) || stateFields.some((name) => keyOfField(name) === field);
  if (isChosen || instances !== undefined) return null;

  const graph = await recordGraph({ ...request, checks: { ...checks, invariants: null, expectations: [], fields: {} } }, rules);
  const owner = graph.states.map((state) => ownersOfSpelled(state)?.get(field)).find(Boolean);
  if (owner === undefined || !canChoose('stateFields', [`${owner}.${field}`])) return null;
  const nodes = hasInnerStates(graph) ? { instances: [owner] } : {};
  return { ...checks, fields: { ...checks.fields, ...nodes, stateFields: [`${owner}.${field}`, ...stateFields] } };
}

async function recordGraph(request: SessionRequest, rules: RunRules): Promise<NodeGraph> {
  const session = new Session(request);
  const folder = makeTemporaryFolder(tmpdir());
  try {
    const trace = join(folder, 'bands.ctrace');
    await session.run({ seed: 0, faults: [] }, rules, { trace });
    return graphOf(loadTrace(trace).trace);
  } finally {
    removeOwn(folder);
    await session.cluster.dispose();
  }
}

/** Whether the states belong to peers that share a thread. */
function hasInnerStates({ points: { node, kind }, innerNodes = [] }: NodeGraph): boolean {
  return node.some((own, point) => kind[point] === pointCode.state && innerNodes.includes(own));
}
