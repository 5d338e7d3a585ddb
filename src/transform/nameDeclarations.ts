// Finds where the name of a site is declared, because a source map has the original of a minified name at that position.

import { countBefore } from '../model/columns/binarySearch.ts';
import { closest } from './paths.ts';
import { is, type Node } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';

/** The identifier of the function, class or variable around a node with which `name` starts. O(log functions + depth). */
export function findNameDeclaration(name: string, { start }: Node, tree: TreeIndex): Node | undefined {
  const [first] = name.split('.', 1);
  const idOf = (node: Node & { readonly id?: Node | null }): Node | undefined => {
    const id = is(node, 'AssignmentExpression') ? node.left : node.id;
    return node.end > start && is(id, 'Identifier') && id.name === first ? id : undefined;
  };
  const functions = tree.all('Function');
  const latest = functions[countBefore(functions.length, (at) => functions[at]!.node.start <= start) - 1];
  const declaration = closest(latest, (node) => idOf(node) !== undefined);
  return declaration && idOf(declaration.node);
}
