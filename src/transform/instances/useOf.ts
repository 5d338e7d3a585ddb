// What the code around an expression does with its value.

import { callTraits } from '../../model/source/instanceProbes.ts';
import { outermost } from '../probePlaces.ts';
import { is, isFunction } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';

/** `isDropped` or `isReturned` of `callTraits`, or 0 if the value is used. */
export function useOf(path: IndexedPath): number {
  const { node, parent } = outermost(path);
  const outer = parent!.node;
  if (is(outer, 'ExpressionStatement') || (is(outer, 'UnaryExpression') && outer.operator === 'void')) return callTraits.isDropped;
  if (is(outer, 'ReturnStatement') || isFunction(outer)) return callTraits.isReturned;
  if (is(outer, 'SequenceExpression')) return outer.expressions.at(-1) === node ? useOf(parent!) : callTraits.isDropped;
  const isBranch = (is(outer, 'LogicalExpression') && outer.right === node) || (is(outer, 'ConditionalExpression') && outer.test !== node);
  return isBranch ? useOf(parent!) : 0;
}
