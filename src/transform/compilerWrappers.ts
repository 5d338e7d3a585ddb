// Removes the expressions that compilers put around a value from the tree, so that all visitors see the original.

import { forEachChild, is, type Node } from './syntax.ts';

/** O(program) if it may have such expressions. */
export function hideCompilerWrappers(program: Node, source: string): void {
  if (!/\b__name\(|\bexports\.([\w$]+) = \1\b/.test(source)) return;
  const visit = (node: Node): void => {
    const expression = wrappedBy(node);
    const removed = { callee: null, arguments: null, left: null, right: null };
    if (expression !== undefined) Object.assign(node, removed, expression);
    forEachChild(node, visit);
  };
  visit(program);
}

function wrappedBy(node: Node): Node | undefined {
  // esbuild keeps the name of a function: `__name(async () => {}, "run")`.
  if (is(node, 'CallExpression'))
    return nameOf(node.callee) === '__name' && is(node.arguments[1], 'StringLiteral') ? node.arguments[0] : undefined;
  // Babel updates an exported variable: `exports.count = count = 1`.
  if (!is(node, 'AssignmentExpression') || !is(node.left, 'MemberExpression') || !is(node.right, 'AssignmentExpression')) return undefined;
  return nameOf(node.left.object) === 'exports' && nameOf(node.right.left) !== undefined ? node.right : undefined;
}

function nameOf(node: Node): string | undefined {
  return is(node, 'Identifier') ? node.name : undefined;
}
