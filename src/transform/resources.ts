// Questions about declarations with `using` and `await using`, whose variables hold resources.

import { is, type Node, type NodeOf } from './syntax.ts';

/** `using` or `await using`. */
export function isUsing(node: Node | null | undefined): boolean {
  return is(node, 'VariableDeclaration') && node.kind.endsWith('using');
}

export function isAwaitUsing(node: Node | null | undefined): boolean {
  return is(node, 'VariableDeclaration') && node.kind === 'await using';
}

/** Whether the end of a block awaits the disposal of its resources. */
export function hasAwaitUsing(block: NodeOf<'BlockStatement'>): boolean {
  return block.body.some(isAwaitUsing);
}

export function hasUsing(block: NodeOf<'BlockStatement'>): boolean {
  return block.body.some(isUsing);
}

/** The variables of a declaration with `using`, which allows no patterns. */
export function resourceNames({ declarations }: NodeOf<'VariableDeclaration'>): readonly string[] {
  return declarations.map(({ id }) => (id as NodeOf<'Identifier'>).name);
}

/** Whether the callee is `x[Symbol.dispose]` or `x[Symbol.asyncDispose]`. */
export function isDisposeMethod(callee: Node): boolean {
  const key = is(callee, 'MemberExpression', 'OptionalMemberExpression') && callee.computed ? callee.property : undefined;
  if (!is(key, 'MemberExpression') || !is(key.object, 'Identifier') || !is(key.property, 'Identifier')) return false;
  return key.object.name === 'Symbol' && /^(?:dispose|asyncDispose)$/.test(key.property.name);
}
