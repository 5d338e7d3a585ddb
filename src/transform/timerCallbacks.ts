// Names the callbacks of timers that are synchronous functions with a name. Async functions are tasks anyway.

import { boundNames } from './declarations.ts';
import { lastSegment, nameOfNode } from './names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, unwrap } from './syntax.ts';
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
export function findPlainFunctions(program: Node, source: string): ReadonlySet<string> {
  const names = new Set<string>();
  const others: string[] = [];
  const visit = (node: Node, parent: Node): void => {
    if (isFunction(node)) {
      others.push(...node.params.flatMap(boundNames));
      if (node.async || node.generator) others.push(nameOfNode(node, parent, source));
      else names.add(nameOfNode(node, parent, source));
    } else if (is(node, 'ImportSpecifier', 'ImportDefaultSpecifier')) names.add(node.local.name);
    else if (is(node, 'VariableDeclarator') && !(node.init && isFunction(node.init))) others.push(...boundNames(node.id));
    forEachChild(node, (child) => visit(child, node));
  };
  if (timers.test(source)) visit(program, program);
  for (const name of others) names.delete(name);
  return names;
}
