// Decides in which way a write relies on an earlier read.

import type { AccessKind } from '../../model/kinds/accessKinds.ts';
import { closest, consumerOf, contains, type Path } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { is, isFunction, unwrap } from '../syntax.ts';
import { isCall, type Write } from './accesses.ts';
import { isAnyIn } from './dataFlow.ts';
import { lastNameOfNode, suspends } from './flows.ts';
import { guardAt, invalidates, isInCondition } from './guards.ts';

/** `uses` and `steps` start with the read. */
export function classify(write: Write, uses: readonly Path[], steps: readonly Path[]): AccessKind | undefined {
  const { value, operator, path } = write;
  const read = uses[0]!;
  if (write.column !== undefined) return isAnyIn(uses, value) && readsColumn(write.column, steps) ? 'storeUpdate' : undefined;
  const suspensions = steps.filter(suspends);
  const isDefault = (use: Path): boolean => {
    const { node } = consumerOf(use);
    return (
      is(node, 'LogicalExpression') && node.operator !== '&&' && contains(path.node, uses.at(-1)!.node) && isAnyIn(suspensions, node.right)
    );
  };
  if (/^(?:\?\?|\|\|)=/.test(operator)) return isAnyIn(suspensions.filter(startsWork), value) ? 'act' : undefined;
  if (isDefault(read)) return suspensions.some(startsWork) ? 'act' : undefined;
  if (empties(write)) return isInCondition(read) ? undefined : 'clear';
  if (isCall(write) ? isAnyIn(uses, value) && !isPatch(write, uses) : isAnyIn(uses, path.node))
    return isCall(write) ? 'storeUpdate' : 'update';
  return isAct(write, uses, steps) ? 'act' : undefined;
}

export function empties({ value }: Write): boolean {
  return is(value, 'ArrayExpression') && value.elements.length === 0;
}

/** `update(id, { greeting: user.name })` replaces only a field that was not read. */
function isPatch({ operator, value }: Write, uses: readonly Path[]): boolean {
  if (operator !== 'update' || !is(value, 'ObjectExpression')) return false;
  const fields = uses.flatMap((use) => [lastNameOfNode(use.node), lastNameOfNode(consumerOf(use).node)]);
  return value.properties.every(
    (each) => is(each, 'ObjectProperty') && (!isAnyIn(uses, each) || !fields.includes(lastNameOfNode(each.key))),
  );
}

function readsColumn(column: string, steps: readonly Path[]): boolean {
  return steps.some(({ node }) => lastNameOfNode(node) === column);
}

function isAct(write: Write, uses: readonly Path[], steps: readonly Path[]): boolean {
  const { node } = write.path;
  const handler = closest(write.path, (each) => is(each, 'TryStatement') && !contains(each.block, node));
  if (handler !== undefined || !steps.filter(suspends).some(startsWork)) return false;
  // `if (found) return; if (await matches(file)) found = true` only ends a search early.
  const dependsOnResult = steps.slice(steps.findIndex(suspends)).some((step) => guardAt(step, node)?.throws === false);
  if (dependsOnResult && isFlag(write)) return false;
  return uses.some((use) => {
    const guard = guardAt(use, node);
    return guard !== undefined && invalidates(write, use, guard);
  });
}

/** As opposed to an amount, an entry, or a field of the object that the call works on. */
function isFlag(write: Write): boolean {
  const scope = is(write.owner, 'Identifier') ? scopeOf(write.owner.name, write.path) : undefined;
  const isOwnObject = scope !== undefined && closest(scope, isFunction) === closest(write.path, isFunction);
  return !isOwnObject && !isCall(write) && write.keys.length === 0 && !write.operator.startsWith('-');
}

/** Calls that await one shared promise, or the same module, do nothing twice. */
export function startsWork({ node }: Path): boolean {
  if (!is(node, 'AwaitExpression', 'YieldExpression')) return true;
  if (!node.argument) return true;
  const call = unwrap(node.argument);
  return is(call, 'CallExpression', 'NewExpression') && !/^Import$|^__.*[iI]mport/.test(lastNameOfNode(call.callee) || call.callee.type);
}
