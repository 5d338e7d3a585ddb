// Selects the accesses of a file that get probes.

import { hasWord } from '../../model/words.ts';
import { consumerOf, contains, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { is, isFunction, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { inserts, isCall, placeAt, type Write, writeAt } from './accesses.ts';
import { startsWork } from './classify.ts';
import { isAnyIn, usesOfParameters } from './dataFlow.ts';
import { calledAs, type Flow, lastNameOfNode, qualifiedCallee, receiverOf, suspends } from './flows.ts';
import { guardAt } from './guards.ts';
import { findMiddlewareState } from './middlewareState.ts';
import { type FlowsByName, findLateResult, findOverwrite, handlesMessages, replacesValue } from './overwrites.ts';
import { readsPlace } from './places.ts';
import { checksSharedState, findStaleRead, type Hazard, isShared, stepsBefore } from './staleReads.ts';

/** Longer functions are no simple initializers or setters. */
const maxCalleeSteps = 100;
const maxWrites = 3;

export function findHazards(flows: readonly Flow[]): readonly Hazard[] {
  const functions = new Map(flows.map((flow) => [calledAs(flow.root), flow]));
  functions.delete('');
  const hazards: Hazard[] = [];
  for (const flow of flows.filter(canInterleave))
    for (let index = 0; index < flow.steps.length; index++)
      if (mayWrite(flow.steps[index]!)) hazards.push(...hazardsAt(index, flow, functions));
  for (const hazard of findMiddlewareState(flows, functions)) hazards.push(hazard);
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
  for (const flow of flows) for (const step of flow.steps) if (mayWrite(step)) hazards.push(...otherWrite(sharedWriteAt(step, flow)));
  return hazards;
}

/** An `await` stands for the writes of the function that it calls. */
function mayWrite({ type }: IndexedPath): boolean {
  return (
    type === 'CallExpression' ||
    type === 'AssignmentExpression' ||
    type === 'UpdateExpression' ||
    type === 'AwaitExpression' ||
    type === 'YieldExpression'
  );
}

function canInterleave(flow: Flow): boolean {
  const writesFile = ({ node }: Path): boolean => is(node, 'CallExpression') && lastNameOfNode(node.callee) === 'writeFileSync';
  return flow.firstSuspension < flow.steps.length || handlesMessages(flow) || flow.calls.some(writesFile);
}

function hazardsAt(index: number, flow: Flow, functions: FlowsByName): readonly Hazard[] {
  const write = sharedWriteAt(flow.steps[index]!, flow);
  if (write === undefined) return findCalleeWrite(index, flow, functions);
  const canBeStale = mayFollowRead(write, index, flow);
  if (!canBeStale && !replacesValue(write, flow)) return findCalleeWrite(index, flow, functions);
  const steps = stepsBefore(index, flow);
  const stale = canBeStale ? (findStaleRead(write, steps, flow) ?? findSizeCheck(write, steps, flow)) : undefined;
  return stale === undefined ? [...findOverwrite(write, steps, flow, functions), ...findCalleeWrite(index, flow, functions)] : [stale];
}

/** Whether other code can have run between an earlier step and the write. Other processes can run at any time. */
function mayFollowRead(write: Write, index: number, { firstSuspension }: Flow): boolean {
  return firstSuspension < index || lastNameOfNode(write.target).endsWith('Sync');
}

/** Accesses of different families are assumed to reach different places. */
export function familyOf(access: Hazard['access']): string {
  return access.name === '' || isCall(access) ? `${lastNameOfNode(access.owner)} ${access.name}` : access.name;
}

export function sharedWriteAt(step: Path, flow: Flow): Write | undefined {
  const write = writeAt(step);
  if (write === undefined || !endsStatement(write)) return undefined;
  return write.owner !== undefined || isShared({ node: unwrap(write.target), parent: step }, flow) ? write : undefined;
}

/** Whether the write has happened when its statement ends. A call whose result is kept may report a conflict instead of writing. */
function endsStatement(write: Write): boolean {
  const direct = consumerOf(write.path);
  const { node, parent } = isCall(write) && is(direct.node, 'AwaitExpression', 'YieldExpression') ? consumerOf(direct) : direct;
  if (is(node, 'VariableDeclarator')) return (!isCall(write) || write.operator === 'create') && statementOf(write.path) === parent;
  return is(node, 'ExpressionStatement', 'ReturnStatement') || isFunction(node);
}

// Treats the call of a function from the same file as the assignment that the function makes.

/** `if (!this.token) await this.refresh();` and `const hits = await search(text); show(hits);` */
function findCalleeWrite(index: number, flow: Flow, functions: FlowsByName): readonly Hazard[] {
  const path = flow.steps[index]!;
  const call = is(path.node, 'AwaitExpression', 'YieldExpression') ? (path.node.argument ?? path.node) : path.node;
  if (!is(path.parent?.node, 'ExpressionStatement') || !is(call, 'CallExpression')) return [];
  const callee = functions.get(qualifiedCallee(call));
  const receiver = receiverOf(call.callee);
  if (!callee || callee === flow || callee.steps.length > maxCalleeSteps || (receiver && !is(receiver, 'ThisExpression'))) return [];
  const isVisible = (write: Write): boolean => (is(write.owner, 'ThisExpression') ? receiver !== undefined : isInScope(write, path));
  for (const write of blindWrites(callee).filter(isVisible).slice(0, maxWrites)) {
    const steps = stepsBefore(index, flow);
    if (call !== path.node && followsWork(write, callee.steps)) {
      const value = write.value?.type.endsWith('Literal') ? write.value : undefined;
      const hazard = findStaleRead({ ...write, path, value }, [...steps, path], flow);
      if (hazard?.kind === 'act') return [hazard];
    } else if (isSetter(write, callee) && !checksSharedState(steps, write, flow))
      return findLateResult({ ...write, path, value: call }, steps, flow);
  }
  return [];
}

const writesByFlow = new WeakMap<Flow, readonly Write[]>();

/** The assignments of a function that checks no shared state. */
function blindWrites(flow: Flow): readonly Write[] {
  if (!writesByFlow.has(flow)) {
    const writes = flow.steps.flatMap((step) => writeAt(step) ?? []).filter((write) => !isCall(write));
    const isBlind = writes.every((write) => !/^[?|]{2}=/.test(write.operator) && !checksSharedState(flow.steps, write, flow));
    writesByFlow.set(flow, isBlind ? writes.filter(({ operator, keys }) => operator === '=' && keys.length === 0) : []);
  }
  return writesByFlow.get(flow)!;
}

function isInScope({ owner, name, path }: Write, at: Path): boolean {
  const variable = owner === undefined ? name : lastNameOfNode(owner);
  const scope = scopeOf(variable, path);
  return (owner === undefined || is(owner, 'Identifier')) && scope !== undefined && scope === scopeOf(variable, at);
}

function followsWork({ path }: Write, steps: readonly Path[]): boolean {
  return steps.slice(0, steps.indexOf(path)).some((step) => is(step.node, 'AwaitExpression', 'YieldExpression') && startsWork(step));
}

function isSetter(write: Write, { root, steps }: Flow): boolean {
  if (hasWord(write.name, 'lastWins') || steps.some((step) => suspends(step) || readsPlace(step, write))) return false;
  return isAnyIn(usesOfParameters(root, steps), write.value);
}

/**
 * Finds the check of a limit, such as `seats.length < max`, on which a later `push` or `add` relies. Treats the write as an increment of
 * the size. `steps`: those before it.
 */
function findSizeCheck(write: Write, steps: readonly Path[], flow: Flow): Hazard | undefined {
  if (write.owner === undefined || write.name !== '()' || !/^(?:push|add)$/.test(write.operator)) return undefined;
  const increment = { ...write, name: write.operator === 'push' ? 'length' : 'size', keys: [], operator: '++' };
  const check = steps.findLast((step) => readsPlace(step, increment));
  if (check === undefined || !isUpperLimit(check, write)) return undefined;
  const hazard = findStaleRead({ ...increment, target: check.node }, steps, flow);
  return hazard?.kind === 'act' ? hazard : undefined;
}

function isUpperLimit(size: Path, { path }: Write): boolean {
  const comparison = consumerOf(size);
  const { node } = comparison;
  if (!is(node, 'BinaryExpression') || !/^[<>]=?$/.test(node.operator) || is(consumerOf(comparison).node, 'UnaryExpression')) return false;
  const isBelow = node.operator.startsWith('<') === contains(node.left, size.node);
  return guardAt(size, path.node)?.isTrue === isBelow;
}
