// Finds assignments that put the data of one call into shared state, regardless of what is there.

import { hasWord, hasWordPart } from '../../model/words.ts';
import { onlyExpression } from '../awaits/pauses.ts';
import { closest, consumerOf, contains, isLoop, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { is, isFunction, type Node } from '../syntax.ts';
import type { Write } from './accesses.ts';
import { empties } from './classify.ts';
import { isAnyIn, usesOf, usesOfParameters } from './dataFlow.ts';
import { calledAs, type Flow, lastNameOfNode, qualifiedCallee, receiverOf, suspends } from './flows.ts';
import { isInCondition } from './guards.ts';
import { describeExpression, readsPlace } from './places.ts';
import { checksSharedState, type Hazard, isShared, maxSteps } from './staleReads.ts';

/** See `calledAs`. */
export type FlowsByName = ReadonlyMap<string, Flow>;

export function replacesValue({ operator, keys }: Write, flow: Flow): boolean {
  return operator === '=' || (operator === 'set' && keys.length > 0 && handlesMessages(flow));
}

/** `steps`: those before the write. */
export function findOverwrite(write: Write, steps: readonly Path[], flow: Flow, functions: FlowsByName): readonly Hazard[] {
  if (!replacesValue(write, flow)) return [];
  const { target, value } = write;
  const root = steps.find(({ node }) => contains(target, node));
  if (root === undefined || !isShared(root, flow) || hasWordPart(describeExpression(target), 'lastWins')) return [];
  const uses = usesOfParameters(flow.root, steps);
  if (!(isAnyIn(uses, value) || empties(write)) || steps.some((step) => readsPlace(step, write))) return [];
  const use = belongsToCall(write, flow) ? findReadBack(write, flow, functions) : undefined;
  if (use !== undefined) return [{ kind: 'lend', access: write }, use];
  if (empties(write) || checksSharedState(steps, write, flow)) return [];
  if (steps.some(suspends)) return findLateResult(write, steps, flow);
  return handlesMessages(flow) ? [{ kind: 'message', access: write }] : [];
}

/** `currentUser = …`, `this.recipient = to`, or a list that the call starts and then fills. */
function belongsToCall(write: Write, { root, steps }: Flow): boolean {
  const { name, keys, path } = write;
  if (empties(write)) {
    const index = (steps as readonly Path[]).indexOf(path);
    return steps.slice(index, index + maxSteps).some((step) => lastNameOfNode(step.parent?.node) === 'push' && readsPlace(step, write));
  }
  return keys.length === 0 && !holdsNewest(name, calledAs(root));
}

/** Only the name of a place or of its function shows that the code is meant to continue with the newest value. */
export function holdsNewest(place: string, writer: string): boolean {
  return hasWordPart(`${place} ${writer}`, 'newest') && !hasWord(place, 'perCall');
}

/** A write of an awaited result that depends on the arguments of the call. */
export function findLateResult(write: Write, steps: readonly Path[], flow: Flow): readonly Hazard[] {
  const { value, keys } = write;
  const uses = usesOfParameters(flow.root, steps);
  const isRequest = ({ node, parent }: Path) => isAnyIn(uses, is(node, 'AwaitExpression', 'YieldExpression') ? node : parent?.node);
  const isResult = steps.filter(suspends).some((step) => isRequest(step) && isAnyIn(usesOf(step, steps), value));
  return isResult && keys.length === 0 && !closest(write.path, isLoop)
    ? [{ kind: 'response', access: write, since: steps.find(suspends)! }]
    : [];
}

/** Undefined if the flow tests the place, as in `if (current !== request) return`. */
export function findReadBack(write: Write, { steps }: Flow, functions: FlowsByName): Hazard | undefined {
  const index = (steps as readonly Path[]).indexOf(write.path);
  const later = steps.slice(index + 1, index + maxSteps);
  const suspension = later.findIndex(suspends);
  const variable = write.owner === undefined ? write.name : lastNameOfNode(write.owner);
  const isRead = (step: Path) => readsPlace(step, write) && scopeOf(variable, step) === scopeOf(variable, write.path);
  const readsAt = (step: Path) => [step, ...(functions.get(qualifiedCallee(step.node))?.steps.slice(0, maxSteps) ?? [])].filter(isRead);
  const readers = suspension < 0 ? [] : later.slice(suspension).filter((step) => readsAt(step).length > 0);
  const path = readers.find((each) => !contains(statementOf(each).node, later[suspension]!.node));
  const isCompared = (read: Path) => is(consumerOf(read).node, 'BinaryExpression') && isInCondition(read);
  if (path === undefined || readers.some((step) => isInCondition(step) || readsAt(step).some(isCompared))) return undefined;
  return { kind: 'use', access: { ...write, path }, since: write.path };
}

/** Some frameworks call the methods `onMessage` and `handleMessage`. */
export function handlesMessages({ root, file }: Flow): boolean {
  const name = calledAs(root).replace('.', '');
  const { messageListeners } = file.bindings;
  return (
    /^(?:on|handle)Message$/.test(name) || messageListeners.some((each) => each === root.node || (name !== '' && calledBy(each) === name))
  );
}

/** `receive` for the listeners `receive`, `this.receive.bind(this)` and `(message) => receive(message)`. */
function calledBy(listener: Node): string {
  const target = isFunction(listener) && listener.body ? onlyExpression(listener.body) : listener;
  if (!is(target, 'CallExpression')) return lastNameOfNode(target);
  return lastNameOfNode(lastNameOfNode(target.callee) === 'bind' ? receiverOf(target.callee) : target.callee);
}
