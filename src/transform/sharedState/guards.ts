// The conditions that a write depends on, and whether the write makes them false for the next caller.

import { closest, consumerOf, contains, exitOf, type Path } from '../paths.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import { inserts, type Write } from './accesses.ts';
import { lastNameOfNode } from './flows.ts';

export interface Guard {
  /** The value of the condition on the way to the guarded code. */
  readonly isTrue: boolean;
  /** Whether the other way throws. */
  readonly throws: boolean;
}

/** Undefined unless `use` is in the condition of an `if` that decides whether `guarded` runs. */
export function guardAt(use: Path, guarded: Node): Guard | undefined {
  const path = closest(use, (node) => is(node, 'IfStatement'));
  const node = path?.node;
  if (!is(node, 'IfStatement') || !contains(node.test, use.node)) return undefined;
  if (contains(node, guarded)) return { isTrue: contains(node.consequent, guarded), throws: false };
  const exit = exitOf(node.consequent);
  return exit && contains(path?.parent?.node, guarded) ? { isTrue: false, throws: exit.type === 'ThrowStatement' } : undefined;
}

export function isInCondition(path: Path): boolean {
  return closest(path, (node) => contains((node as { readonly test?: Node }).test, path.node)) !== undefined;
}

/** `if (!users.has(id)) return` still passes after `users.set(id, user)`, so it is no check that concurrent calls can defeat. */
export function invalidates(write: Write, use: Path, guard: Guard): boolean {
  let { isTrue } = guard;
  for (let at = use; !is(at.node, 'IfStatement'); at = at.parent!) {
    if (is(at.node, 'UnaryExpression') && at.node.operator === '!') isTrue = !isTrue;
  }
  const consumer = consumerOf(write.operator === 'insert' ? countOfRows(use) : use);
  const { node } = is(consumer.node, 'AwaitExpression', 'YieldExpression') ? consumerOf(consumer) : consumer;
  const written = write.operator === 'delete' ? false : constantOf(write.value);
  const removes = written === false || write.operator.startsWith('-');
  if (written === null || written === 0) return false;
  if (is(node, 'IfStatement', 'UnaryExpression', 'LogicalExpression') || (inserts(write) && isPositiveCheck(node)))
    return isTrue === removes;
  if (!is(node, 'BinaryExpression') || !/^[!=]=/.test(node.operator)) return !inserts(write);
  const compared = constantOf(unwrap(contains(node.left, use.node) ? node.right : node.left));
  const wasEqual = isTrue === node.operator.startsWith('=');
  if (compared === undefined) return !inserts(write);
  return wasEqual !== (compared ? written === compared : removes);
}

/** `result.rows.length` for `result`. */
function countOfRows(result: Path): Path {
  return closest(result, (_, { parent }) => !/^(?:rows|length|rowCount)$/.test(lastNameOfNode(parent?.node)))!;
}

function isPositiveCheck(node: Node): boolean {
  return is(node, 'BinaryExpression') && node.operator === '>' && constantOf(node.right) === 0;
}

/** Null stands for `undefined` too, and the name for a constant such as `State.Open`. Undefined if the value is not constant. */
function constantOf(node: Node | undefined): unknown {
  const name = lastNameOfNode(node);
  if (is(node, 'NullLiteral') || name === 'undefined' || (is(node, 'UnaryExpression') && node.operator === 'void')) return null;
  if (is(node, 'StringLiteral', 'NumericLiteral', 'BooleanLiteral')) return node.value;
  return /^[A-Z]/.test(name) ? name : undefined;
}
