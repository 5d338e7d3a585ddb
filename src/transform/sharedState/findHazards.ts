// Selects the accesses of a file that get probes.

import { is, isFunction, unwrap } from '../syntax.ts';
import { inserts, isCall, placeAt, type Write, writeAt } from './accesses.ts';
import { findCalleeWrite } from './calleeWrites.ts';
import { calledAs, type Flow, lastName, suspends } from './flows.ts';
import { findMiddlewareState } from './middlewareState.ts';
import { type FlowsByName, findOverwrite, handlesMessages } from './overwrites.ts';
import { consumerOf, type Path, statementOf } from './paths.ts';
import { findSizeCheck } from './sizeChecks.ts';
import { findStaleRead, type Hazard, isShared, stepsBefore } from './staleReads.ts';

export function findHazards(flows: readonly Flow[]): readonly Hazard[] {
  const functions = new Map(flows.map((flow) => [calledAs(flow.root), flow]));
  functions.delete('');
  const hazards = flows
    .filter(canInterleave)
    .flatMap((flow) => flow.steps.flatMap((_, index) => hazardsAt(index, flow, functions)))
    .concat(findMiddlewareState(flows, functions));
  const namesOf = (...kinds: readonly Hazard['kind'][]) =>
    new Set(hazards.filter(({ kind }) => kinds.includes(kind)).map(({ access }) => familyOf(access)));
  const [updated, cleared] = [namesOf('update', 'storeUpdate'), namesOf('clear')];
  if (updated.size + cleared.size === 0) return hazards;
  const probed = new Set(hazards.map(({ access }) => access.path));
  const otherWrite = (write: Write | undefined): readonly Hazard[] => {
    if (write === undefined || probed.has(write.path)) return [];
    const array = write.operator === 'push' && write.owner ? placeAt(unwrap(write.owner), write.path) : undefined;
    if (array && cleared.has(familyOf(array))) return [{ kind: 'append', access: array }];
    return updated.has(familyOf(write)) && !/^[?|&]{2}=/.test(write.operator) && !inserts(write) ? [{ kind: 'assign', access: write }] : [];
  };
  return hazards.concat(flows.flatMap((flow) => flow.steps.flatMap((step) => otherWrite(sharedWriteAt(step, flow)))));
}

function canInterleave(flow: Flow): boolean {
  const writesFile = ({ node }: Path): boolean => is(node, 'CallExpression') && lastName(node.callee) === 'writeFileSync';
  return flow.steps.some(suspends) || handlesMessages(flow) || flow.steps.some(writesFile);
}

function hazardsAt(index: number, flow: Flow, functions: FlowsByName): readonly Hazard[] {
  const write = sharedWriteAt(flow.steps[index]!, flow);
  if (write === undefined) return findCalleeWrite(index, flow, functions);
  const steps = stepsBefore(index, flow);
  const stale = findStaleRead(write, steps, flow) ?? findSizeCheck(write, steps, flow);
  return stale === undefined ? [...findOverwrite(write, steps, flow, functions), ...findCalleeWrite(index, flow, functions)] : [stale];
}

/** Accesses of different families are assumed to reach different places. */
function familyOf(access: Hazard['access']): string {
  return access.name === '' || isCall(access) ? `${lastName(access.owner)} ${access.name}` : access.name;
}

function sharedWriteAt(step: Path, flow: Flow): Write | undefined {
  const write = writeAt(step);
  if (write === undefined || !endsStatement(write)) return undefined;
  return write.owner !== undefined || isShared({ node: unwrap(write.target), parent: step }, flow) ? write : undefined;
}

/** Whether the write has happened when its statement ends. A call whose result is kept may report a conflict instead of writing. */
function endsStatement(write: Write): boolean {
  const direct = consumerOf(write.path);
  const { node, parent } = isCall(write) && is(direct.node, 'AwaitExpression') ? consumerOf(direct) : direct;
  if (is(node, 'VariableDeclarator')) return (!isCall(write) || write.operator === 'create') && statementOf(write.path) === parent;
  return is(node, 'ExpressionStatement', 'ReturnStatement') || isFunction(node);
}
