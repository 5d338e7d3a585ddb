// Finds the async functions that fill or drain a buffer: a list that outlives their calls, and from which some code takes the items.
// What such a function sends can be the work of other calls.

import { lastSegment } from './names.ts';
import { consumerOf, contains } from './paths.ts';
import { scopeOf } from './scopes.ts';
import { is, type Node, unwrap } from './syntax.ts';
import type { IndexedPath, TreeIndex } from './treeIndex.ts';

interface ListUse {
  readonly path: IndexedPath;
  readonly list: Node;
  readonly name: string;
  readonly takes: boolean;
}

const removingMethods: ReadonlySet<string> = new Set(['shift', 'pop', 'splice']);

/** Lists are identified by their last names. O(calls + assignments). */
export function findBufferUsers(tree: TreeIndex): ReadonlySet<Node> {
  const uses = [...tree.all('CallExpression').flatMap(useInCall), ...tree.all('AssignmentExpression').flatMap(useInAssignment)];
  const buffers = new Set(uses.filter(({ takes }) => takes).map(({ name }) => name));
  const users = new Set<Node>();
  for (const use of uses.filter(({ name }) => buffers.has(name))) {
    const user = closestAsyncFunction(use.path);
    if (user !== undefined && !isDeclaredIn(user, use)) users.add(user);
  }
  return users;
}

/** `list.push(item)`, and `list.shift()` if its result is used. */
function useInCall(path: IndexedPath): readonly ListUse[] {
  const callee = is(path.node, 'CallExpression') ? unwrap(path.node.callee) : undefined;
  if (!is(callee, 'MemberExpression')) return [];
  const method = lastSegment(callee)?.name ?? '';
  if (method === 'push') return useOf(path, callee.object, false);
  return removingMethods.has(method) ? useOf(path, callee.object, !is(consumerOf(path).node, 'ExpressionStatement')) : [];
}

/** `list = []` outside of a constructor, and `list.length = 0`. */
function useInAssignment(path: IndexedPath): readonly ListUse[] {
  const { node, owner } = path;
  if (!is(node, 'AssignmentExpression') || node.operator !== '=' || owner === undefined) return [];
  const { left, right } = node;
  if (is(left, 'MemberExpression') && lastSegment(left)?.name === 'length') return useOf(path, left.object, true);
  const isEmptied = is(right, 'ArrayExpression') && right.elements.length === 0;
  const isInConstructor = is(owner.node, 'ClassMethod') && owner.node.kind === 'constructor';
  return isEmptied && !isInConstructor ? useOf(path, left, true) : [];
}

function useOf(path: IndexedPath, list: Node, takes: boolean): readonly ListUse[] {
  const name = lastSegment(unwrap(list))?.name;
  return name === undefined ? [] : [{ path, list: unwrap(list), name, takes }];
}

function closestAsyncFunction({ owner }: IndexedPath): Node | undefined {
  let at = owner;
  while (at !== undefined && !at.node.async) at = at.owner;
  return at?.node;
}

function isDeclaredIn(user: Node, { list, path }: ListUse): boolean {
  let root = list;
  while (is(root, 'MemberExpression')) root = unwrap(root.object);
  const scope = is(root, 'Identifier') ? scopeOf(root.name, path) : undefined;
  return scope !== undefined && contains(user, scope.node);
}
