// A `finally` block can cancel a `return`. In such a function, a variable keeps the result, which is recorded only at the end.
//
//   async function f() {        try { return     X;  } finally { return     Y;  }                     }
//                                            (R=( ))                    (R=( )) var R=0 … finally{t(c,R)}

import { runtimeGlobal } from '../model/contract/launch.ts';
import { entryOf } from '../model/entryOf.ts';
import { closest } from './paths.ts';
import { isUsing } from './resources.ts';
import { is, isFunction, type Node, type NodeOf } from './syntax.ts';
import { childOf, childrenOf, type IndexedPath, type TreeIndex } from './treeIndex.ts';
import type { Scope, Walk } from './walk.ts';

export const resultVariable: string = `${runtimeGlobal}result`;

const functionsByTree = new WeakMap<TreeIndex, ReadonlySet<Node | undefined>>();

export function canCancelReturn(node: Node, tree: TreeIndex): boolean {
  const find = (): ReadonlySet<Node | undefined> =>
    new Set(
      tree
        .all('TryStatement', 'VariableDeclaration')
        .filter(canCancel)
        .map(({ owner }) => owner?.node),
    );
  return entryOf(functionsByTree, tree, find).has(node);
}

/** A `finally` block can jump. It can also throw to another `try` of the same function, and so can a disposal. */
function canCancel(path: IndexedPath): boolean {
  const { finalizer } = path.node as NodeOf<'TryStatement'>;
  if (!finalizer && !isUsing(path.node)) return false;
  const outer = closest(path.parent, (each) => isFunction(each) || is(each, 'TryStatement'));
  return is(outer?.node, 'TryStatement') || (!!finalizer && hasJump(childOf(path, finalizer)));
}

function hasJump(path: IndexedPath): boolean {
  return /^(?:Return|Break|Continue)Statement$/.test(path.type) || (!isFunction(path.node) && childrenOf(path).some(hasJump));
}

/** The comma keeps an anonymous function from taking the name of the variable. */
export function keepResult(node: NodeOf<'ReturnStatement'>, parent: Node, scope: Scope, walk: Walk): void {
  const { argument } = node;
  const { start, end } = argument ?? node;
  walk.edits.insert(start, argument ? `(${resultVariable}=(0,` : `{${resultVariable}=0;`);
  if (argument) walk.visit(argument, parent, scope);
  walk.edits.insert(end, argument ? '))' : '}');
}
