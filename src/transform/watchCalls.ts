// Probes calls such as `chokidar.watch(…)`, whose file watchers are created later, without user code on the stack.

import { planProbe } from './locks/lockProbes.ts';
import { lastSegment } from './names.ts';
import { calledPackageOf } from './packageCallbacks.ts';
import { is, isFunction, type Node } from './syntax.ts';
import type { Walk } from './walk.ts';

export function planWatchProbes(walk: Walk): void {
  if (!/\bwatch\(/.test(walk.source)) return;
  for (const { node } of walk.tree.all('VariableDeclarator', 'ReturnStatement', 'ExpressionStatement')) {
    const value = unquotedValueOf(node);
    if (!value || !startsWatching(value) || walk.isLibrary(value)) continue;
    const calledPackage = calledPackageOf(value, walk.bindings) ?? '';
    planProbe(value, 'watchRequested', walk.edits.site('call', 'watch', value, { calledPackage }), '', walk);
  }
}

/** An expression that V8 does not quote in error messages. */
function unquotedValueOf(node: Node): Node | null | undefined {
  if (is(node, 'VariableDeclarator')) return is(node.id, 'Identifier') ? node.init : null;
  if (is(node, 'ReturnStatement')) return node.argument;
  if (!is(node, 'ExpressionStatement')) return null;
  const { expression } = node;
  if (!is(expression, 'AssignmentExpression')) return expression;
  return is(expression.left, 'Identifier', 'MemberExpression') ? expression.right : null;
}

/** Also `watch(…).on(…)`. With a callback, it is usually `fs.watch`, which needs no probe, or observes reactive state. */
function startsWatching(node: Node): boolean {
  if (!is(node, 'CallExpression')) return false;
  if (lastSegment(node.callee)?.name === 'watch') return !node.arguments.some(isFunction);
  return is(node.callee, 'MemberExpression') && startsWatching(node.callee.object);
}
