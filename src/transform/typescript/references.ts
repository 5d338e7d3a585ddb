// Finds the identifiers that refer to an exported variable of a namespace or to an enum member, and so need a prefix.

import { escapeNonAscii } from '../editList.ts';
import { bindingOf } from '../scopes.ts';
import { is, type Node } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';

/** Returns the text to insert before each identifier that refers to a member, such as `E.`. O(identifiers in namespaces and enums × depth). */
export function findMemberPrefixes(tree: TreeIndex): ReadonlyMap<Node, string> {
  const prefixes = new Map<Node, string>();
  const identifiers = tree.all('Identifier', 'JSXIdentifier');
  for (const owner of tree.all('TSModuleBlock', 'TSEnumMember')) {
    for (const path of inSubtree(identifiers, owner).filter(isReference)) {
      const { node } = path;
      const binding = bindingOf(node.name, path);
      // `{x}` → `{x:n1.x}`
      if (binding?.kind === 'member') prefixes.set(node, `${isShorthand(path) ? `${escapeNonAscii(node.name)}:` : ''}${binding.object}.`);
    }
  }
  return prefixes;
}

function isReference({ node, parent, isErased }: IndexedPath): boolean {
  // A lower-case JSX name such as `<div>` is an element, not a variable.
  if (isErased || (is(node, 'JSXIdentifier') && /^[a-z]/.test(node.name))) return false;
  const outer = parent!.node;
  if (is(outer, 'TSEnumMember', 'TSEnumDeclaration', 'TSModuleDeclaration')) return outer.id !== node;
  const { key, property, computed } = outer as { readonly key?: Node; readonly property?: Node; readonly computed?: boolean };
  return computed === true || (key !== node && property !== node);
}

function isShorthand({ node, parent }: IndexedPath): boolean {
  const outer = is(parent!.node, 'AssignmentPattern') && parent!.node.left === node ? parent!.parent!.node : parent!.node;
  return is(outer, 'ObjectProperty') && outer.shorthand;
}
