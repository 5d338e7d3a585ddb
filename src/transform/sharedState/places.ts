// Identifies, compares and names the places that accesses reach.

import { keyOperands, literalOperand, operandOf } from '../operands.ts';
import type { Path } from '../paths.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import { type Access, isCall, readAt } from './accesses.ts';
import { lastNameOfNode } from './flows.ts';

/** The operands that identify a place, except for the scope of a variable. Undefined if one of them could have side effects. */
export function placeOperands({ path, owner, name, keys }: Access): string | undefined {
  const operands = [...ownerOperands(owner, path), literalOperand(name), ...keys.flatMap((key) => keyOperands(key, path))];
  return operands.includes(undefined) ? undefined : operands.join();
}

/** Vite and esbuild turn an imported name into a getter of the module, so the module and the name stand for its value. */
function ownerOperands(owner: Node | undefined, at: Path): readonly (string | undefined)[] {
  if (is(owner, 'MemberExpression') && hasGetters(owner.object))
    return [operandOf(owner.object, at), literalOperand(lastNameOfNode(owner))];
  return [owner ? operandOf(owner, at) : '[0]'];
}

function hasGetters(node: Node): boolean {
  return /^(?:__vi(?:te_ssr)?_)?import_/.test(lastNameOfNode(node));
}

/** Whether it is the object in which a compiler keeps imported or exported names. TypeScript numbers them. */
function isModule(node: Node): boolean {
  return is(node, 'Identifier') && (hasGetters(node) || /^exports$|\w_\d+$/.test(node.name));
}

/** `save(user)` has no key, and matches `load(id)`. Further arguments of a read are options. */
export function isSamePlace(access: Access | undefined, write: Access): boolean {
  if (access?.name !== write.name) return false;
  return placeOperands({ ...access, keys: access.keys.slice(0, write.keys.length) }) === placeOperands(write);
}

/** Whether a step reads the place of a write. Most steps differ from it in their kind or name, and need no closer look. */
export function readsPlace(step: Path, write: Access): boolean {
  const { node } = step;
  if (is(node, 'CallExpression') !== isCall(write)) return false;
  if (is(node, 'Identifier', 'MemberExpression') && lastNameOfNode(node) !== write.name) return false;
  return isSamePlace(readAt(step), write);
}

/** `cache[…]`. Keys are omitted, because a literal can be a secret. */
export function describeExpression(expression: Node): string {
  const node = unwrap(expression);
  if (is(node, 'ThisExpression')) return 'this';
  if (is(node, 'CallExpression')) return `${describeExpression(node.callee)}(${node.arguments.length > 0 ? '…' : ''})`;
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression') || isModule(node.object)) return lastNameOfNode(node);
  return describeExpression(node.object) + (node.computed ? '[…]' : `.${lastNameOfNode(node)}`);
}
