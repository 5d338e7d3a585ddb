// Names the methods of an object after the key or variable that holds it, as `weather.execute` for `weather: tool({ async execute() {} })`.

import { anonymous, assignedName } from './names.ts';
import { consumerOf, type Path } from './paths.ts';
import { is, type Node } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';

/** By async function: that key. O(functions). */
export function findObjectKeys(tree: TreeIndex, source: string): ReadonlyMap<Node, string> {
  const keys = new Map<Node, string>();
  for (const path of tree.all('Function')) {
    const object = path.node.async ? objectOf(path) : undefined;
    const key = object === undefined ? anonymous : keyOf(object, source);
    if (key !== anonymous) keys.set(path.node, key);
  }
  return keys;
}

/** Undefined for a function with a name of its own. */
function objectOf(path: Path): Path | undefined {
  if (is(path.node, 'ObjectMethod')) return path.parent;
  const hasOwnName = is(path.node, 'FunctionExpression') && Boolean(path.node.id);
  return !hasOwnName && is(path.parent!.node, 'ObjectProperty') ? path.parent!.parent : undefined;
}

function keyOf(object: Path, source: string): string {
  const consumer = consumerOf(object);
  const isWrapped = is(consumer.node, 'CallExpression', 'NewExpression');
  const { node: holder } = isWrapped ? consumerOf(consumer) : consumer;
  const isNamed = is(holder, 'ObjectProperty') || (isWrapped && is(holder, 'VariableDeclarator'));
  return isNamed ? assignedName(holder, source) : anonymous;
}
