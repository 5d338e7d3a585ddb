// Names the callbacks of timers that are synchronous functions with a name. Async functions are tasks anyway.

import { boundNames } from './declarations.ts';
import { lastSegment, nameOfNode } from './names.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';
import type { Walk } from './walk.ts';

const timers = /\bset(?:Timeout|Interval|Immediate)\b/;

/** For `setTimeout(poll, 100)` and `setInterval(function tick() {…})`. */
export function addTimerCallback(site: number, node: CallNode, walk: Walk): void {
  const [callback] = node.arguments;
  if (walk.pauses.has(node)) walk.edits.describe(site, { role: 'pause' });
  if (!timers.test(lastSegment(node.callee)?.name ?? '')) return;
  const name = nameOfCallback(unwrap(callback!), walk.plainFunctions);
  if (name !== undefined) walk.edits.describe(site, { callback: name });
}

function nameOfCallback(node: Node, plainFunctions: ReadonlySet<string>): string | undefined {
  if (is(node, 'FunctionExpression')) return node.async || node.generator ? undefined : node.id?.name;
  if (is(node, 'CallExpression') && is(node.callee, 'MemberExpression') && lastSegment(node.callee)?.name === 'bind')
    return nameOfCallback(unwrap(node.callee.object), plainFunctions);
  const name = lastSegment(node)?.name;
  return name !== undefined && plainFunctions.has(name) ? name : undefined;
}

/**
 * The names that the file uses only for synchronous functions or imports; empty if it starts no timer. A parameter, such as `resolve` or
 * `callback`, does not name the function that it holds. O(program).
 */
export function findPlainFunctions(tree: TreeIndex, source: string): ReadonlySet<string> {
  const names = new Set<string>();
  if (!timers.test(source)) return names;
  const others: string[] = [];
  for (const { node, parent } of tree.all('Function')) {
    for (const parameter of node.params) others.push(...boundNames(parameter));
    if (node.async || node.generator) others.push(nameOfNode(node, parent!.node, source));
    else names.add(nameOfNode(node, parent!.node, source));
  }
  for (const { node } of tree.all('ImportSpecifier', 'ImportDefaultSpecifier')) names.add(node.local.name);
  for (const { node } of tree.all('VariableDeclarator')) if (!(node.init && isFunction(node.init))) others.push(...boundNames(node.id));
  for (const name of others) names.delete(name);
  return names;
}
