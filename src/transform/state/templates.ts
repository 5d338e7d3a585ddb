// Finds the templates of a file: variables that it only makes other objects from, as `defaults` in `const me = { ...defaults }`.

import type { Path } from '../paths.ts';
import { bindingOf } from '../scopes.ts';
import { is, type Node } from '../syntax.ts';
import type { IndexedPath, TreeIndex } from '../treeIndex.ts';
import { keyOf, type Write } from './writes.ts';

/** `copy`: a stored or returned value is made from the object. `neutral`: says nothing about whether it has the state. */
type Use = 'copy' | 'neutral' | 'other';

/** Returns a function that lists the templates among the variable of a write and those that its value reads. O(identifiers). */
export function findTemplates(tree: TreeIndex, field: string): (write: Write) => readonly string[] {
  const reads = tree.all('Identifier').filter(isRead);
  const templates = [...Map.groupBy(reads, ({ node }) => node.name)].flatMap(([name, all]) =>
    [...Map.groupBy(all, (path) => bindingOf(name, path)?.scope.node)].flatMap(([scope, paths]) => {
      const uses = paths.map((path) => useOf(path, field));
      return is(scope, 'Program') && uses.includes('copy') && !uses.includes('other') ? [{ name, paths }] : [];
    }),
  );
  return ({ root, scope, path }) =>
    templates
      .filter(({ name, paths }) => (name === root && is(scope, 'Program')) || paths.some((each) => isWithin(each, path)))
      .map(({ name }) => name);
}

function isWithin({ order }: IndexedPath, outer: IndexedPath): boolean {
  return order > outer.order && order < outer.orderAfter;
}

function isRead({ node, parent, isErased }: IndexedPath): boolean {
  const outer = parent!.node;
  if (is(outer, 'MemberExpression', 'OptionalMemberExpression')) return !isErased && (outer.object === node || outer.computed);
  if (is(outer, 'ObjectProperty')) return outer.value === node && !is(parent!.parent!.node, 'ObjectPattern');
  return !isErased && !outer.type.startsWith('Import') && !(is(outer, 'VariableDeclarator') && outer.id === node);
}

function useOf({ node, parent }: Path, field: string): Use {
  const outer = parent!.node;
  if (is(outer, 'MemberExpression')) {
    const user = parent!.parent!;
    if (outer.computed || (is(user.node, 'CallExpression') && user.node.callee === outer)) return 'other';
    if (keyOf(outer.property) !== field) return 'neutral';
    return is(user.node, 'ObjectProperty') && isKept(user.parent!) ? 'copy' : 'other';
  }
  if (outer.type === 'SpreadElement') return isKept(parent!.parent!) ? 'copy' : 'neutral';
  if (is(outer, 'CallExpression', 'NewExpression')) return isKept(parent!) ? 'copy' : 'other';
  return is(outer, 'AssignmentPattern') && outer.left !== (node as Node) ? 'copy' : 'other';
}

/** Whether the value, or what a call makes of it, is stored or returned. The body of an arrow that is a callback is neither. */
function isKept({ parent }: Path): boolean {
  const { node } = parent!;
  if (is(node, 'VariableDeclarator', 'AssignmentExpression', 'ReturnStatement', 'ClassProperty', 'ClassPrivateProperty')) return true;
  if (is(node, 'ArrowFunctionExpression')) return is(parent!.parent!.node, 'VariableDeclarator');
  return /^(?:Call|New|Await|Parenthesized|TS\w+)Expression$/.test(node.type) && isKept(parent!);
}
