// Identifies, compares and names the places that accesses reach.

import { is, type Node, unwrap } from '../syntax.ts';
import type { Access } from './accesses.ts';
import { lastName } from './flows.ts';
import { keyOperands, literalOperand, operandOf } from './operands.ts';

/** The operands that identify a place, except for the scope of a variable. Undefined if one of them could have side effects. */
export function placeOperands({ path, owner, name, keys }: Access): string | undefined {
  const operands = [owner ? operandOf(owner, path) : '[0]', literalOperand(name), ...keys.flatMap((key) => keyOperands(key, path))];
  return operands.includes(undefined) ? undefined : operands.join();
}

/** `save(user)` has no key, and matches `load(id)`. Further arguments of a read are options. */
export function isSamePlace(access: Access | undefined, write: Access): boolean {
  if (access?.name !== write.name) return false;
  return placeOperands({ ...access, keys: access.keys.slice(0, write.keys.length) }) === placeOperands(write);
}

/** `cache[…]`. Keys are omitted, because a literal can be a secret. */
export function describeExpression(expression: Node): string {
  const node = unwrap(expression);
  if (is(node, 'ThisExpression')) return 'this';
  if (is(node, 'CallExpression')) return `${describeExpression(node.callee)}(${node.arguments.length > 0 ? '…' : ''})`;
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression') || lastName(node.object).startsWith('__vi')) return lastName(node);
  return describeExpression(node.object) + (node.computed ? '[…]' : `.${lastName(node)}`);
}
