// The forms in which Node.js finds the exports of a CommonJS file. It reads them in the instrumented text, so they must stay as they are.

import { is, type Node, unwrap } from './syntax.ts';
import type { IndexedPath } from './treeIndex.ts';

function isNamed(node: Node | undefined, name: string): boolean {
  return is(node, 'Identifier') && node.name === name;
}

function isMember(node: Node, object: string, property: string): boolean {
  return is(node, 'MemberExpression') && !node.computed && isNamed(node.object, object) && isNamed(node.property, property);
}

/** `exports` or `module.exports`. */
export function isExports(node: Node): boolean {
  return isNamed(node, 'exports') || isMember(node, 'module', 'exports');
}

/** `require('a')`, and what compilers pass it to, as in `__exportStar(require('a'), exports)`. */
export function isRequire(node: Node | undefined): boolean {
  if (!is(node, 'CallExpression')) return false;
  const { callee, arguments: args } = node;
  const name = is(callee, 'MemberExpression') ? callee.property : callee;
  return isNamed(callee, 'require') || (is(name, 'Identifier') && name.name.startsWith('_') && isRequire(args[0]));
}

/** `Object.defineProperty(exports, …)` and `Object.keys(a).forEach(… exports …)`. Even the functions in them must stay as they are. */
export function definesExports({ node, owner }: IndexedPath, source: string): boolean {
  if (!is(node, 'CallExpression') || !source.startsWith('Object.', node.start)) return false;
  const { callee, arguments: args } = node;
  if (isMember(callee, 'Object', 'defineProperty')) return args.length > 0 && isExports(args[0]!);
  const keys = is(callee, 'MemberExpression') && isNamed(callee.property, 'forEach') ? callee.object : undefined;
  const loopsOverKeys = is(keys, 'CallExpression') && isMember(keys.callee, 'Object', 'keys');
  return loopsOverKeys && owner === undefined && source.slice(node.start, node.end).includes('exports');
}

/** `module.exports = { a, b }` and `module.exports = require('a')`. */
export function replacesExports(node: Node): boolean {
  return is(node, 'AssignmentExpression') && isExports(node.left) && (is(unwrap(node.right), 'ObjectExpression') || isRequire(node.right));
}
