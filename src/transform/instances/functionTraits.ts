// Finds out from its own statements whether a function changes or keeps anything.

import { callTraits, functionTraits } from '../../model/source/instanceProbes.ts';
import { someChild } from '../children.ts';
import { boundNames } from '../declarations.ts';
import { calleeName } from '../names.ts';
import { scopeOf } from '../scopes.ts';
import { is, isFunction, type Node, unwrap } from '../syntax.ts';
import type { IndexedPath, TreeIndex } from '../treeIndex.ts';
import { useOf } from './useOf.ts';

const { hasEffects, assigns, hasThunks, stores, decodes, builds } = functionTraits;

/** `a` for `a.b[c]`. */
export function rootOf(expression: Node): Node {
  let node = unwrap(expression);
  while (is(node, 'MemberExpression', 'OptionalMemberExpression')) node = unwrap(node.object);
  return node;
}

/** By function: its bits of `functionTraits` that depend on its body. O(program × depth). */
export function findBodyTraits(tree: TreeIndex): ReadonlyMap<Node, number> {
  const traits = new Map<Node, number>(
    tree.all('Function').map(({ node }) => [node, !node.body || is(node.body, 'BlockStatement') || isLiteral(node.body) ? builds : 0]),
  );
  const add = ({ owner }: IndexedPath, bits: number): unknown => owner && traits.set(owner.node, traits.get(owner.node)! | bits);
  const isScratch = findScratchVariables(tree, (value) => is(value, 'ObjectExpression', 'ArrayExpression', 'NewExpression'));
  const isCopy = findScratchVariables(tree, makesCopy);
  for (const path of tree.all('AssignmentExpression', 'UpdateExpression', 'UnaryExpression')) {
    const { node } = path;
    if (is(node, 'UnaryExpression') && node.operator !== 'delete') continue;
    const target = unwrap(is(node, 'AssignmentExpression') ? node.left : node.argument);
    if (is(target, 'Identifier') ? isLocal(target.name, path) : isScratch(rootOf(target), path)) continue;
    const mayStore =
      is(node, 'AssignmentExpression') && (!isNumberOrFlag(node) || readsLocal(node.right, path)) && !isCopy(rootOf(target), path);
    add(path, hasEffects | assigns | (mayStore ? stores : 0));
  }
  for (const path of tree.all('CallExpression', 'OptionalCallExpression')) {
    if (/(?:parse|deserialize)$/i.test(calleeName(path.node.callee))) add(path, decodes);
    // What a loop such as `forEach` changes is a trait of its callback.
    const isLoop = path.node.arguments.length === 1 && isFunction(path.node.arguments[0]!);
    if (useOf(path) === callTraits.isDropped && !isLoop && !isScratch(rootOf(path.node.callee), path)) add(path, hasEffects);
  }
  for (const { node, owner } of tree.all('ReturnStatement'))
    if (owner && node.argument && !isLiteral(node.argument)) traits.set(owner.node, traits.get(owner.node)! & ~builds);
  for (const path of tree.all('Function')) if (path.node.params.length === 0) add(path, hasThunks);
  return traits;
}

/** Whether it makes an object that copies no other. */
export function isLiteral(expression: Node): boolean {
  const value = unwrap(expression);
  return is(value, 'NewExpression') || (is(value, 'ObjectExpression') && value.properties.every(({ type }) => type !== 'SpreadElement'));
}

export function makesCopy(value: Node): boolean {
  return (
    is(value, 'CallExpression') && /(?:stringify|parse|serialize|clone|cloneDeep|deepCopy|Buffer\.from)$/i.test(calleeName(value.callee))
  );
}

/** A number that is computed from the values of this call can be its message. Their size can't. */
function readsLocal(node: Node, path: IndexedPath): boolean {
  if (is(node, 'MemberExpression') && !node.computed) return !isNumberOrFlag(node) && readsLocal(node.object, path);
  return is(node, 'Identifier') ? isLocal(node.name, path) : someChild(node, (child) => readsLocal(child, path));
}

function isNumberOrFlag(expression: Node): boolean {
  const value = unwrap(expression);
  if (is(value, 'AssignmentExpression')) return !/^(?:\+|\|\||&&|\?\?)?=$/.test(value.operator) || isNumberOrFlag(value.right);
  if (is(value, 'BinaryExpression')) return value.operator !== '+' || value.right.type === 'NumericLiteral';
  if (is(value, 'CallExpression')) return /^(?:Math|Date|performance)\./.test(calleeName(value.callee));
  if (is(value, 'MemberExpression')) return is(value.property, 'Identifier') && value.property.name === 'length';
  return /^(?:NumericLiteral|BooleanLiteral|UpdateExpression)$/.test(value.type);
}

/** Whether the variable belongs to this call. An inline callback, as that of `forEach`, has none of the function around it. */
export function isLocal(name: string, path: IndexedPath): boolean {
  const scope = scopeOf(name, path) as IndexedPath | undefined;
  return scope !== undefined && (isFunction(scope.node) ? scope : scope.owner) === path.owner;
}

/** The function tells whether a node is a local variable with an object that this call has created, such as a list of results. */
function findScratchVariables(tree: TreeIndex, creates: (value: Node) => boolean): (node: Node, at: IndexedPath) => boolean {
  const keyOf = (name: string, { owner }: IndexedPath): string => `${name} ${owner?.order}`;
  const created = tree.all('VariableDeclarator').filter(({ node: { init } }) => init && creates(unwrap(init)));
  const keys = new Set(created.flatMap((path) => boundNames(path.node.id).map((name) => keyOf(name, path))));
  return (node, at) => is(node, 'Identifier') && keys.has(keyOf(node.name, at));
}
