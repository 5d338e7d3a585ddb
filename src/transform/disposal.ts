// Probes of `await using`: the task suspends at the end of the block that contains the declaration.
//
//   {     await using a = open();                                                       body                }
//   {try{ await using a = open();using u1={[Symbol.dispose](){r(c);s(c,site)}};         body }finally{r(c)} }
//
// The inserted resource is declared last, so it is disposed first: it runs the suspend probe before the disposal of `a` is
// awaited, no matter how the block exits.

import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { is, type Node, type NodeOf } from './syntax.ts';
import type { Scope, Walk } from './walk.ts';

export function isAwaitUsing(node: Node): boolean {
  return is(node, 'VariableDeclaration') && node.kind === 'await using';
}

/** Whether the end of a block awaits the disposal of its resources. */
export function hasAwaitUsing(block: NodeOf<'BlockStatement'>): boolean {
  return block.body.some(isAwaitUsing);
}

export function hasUsing(block: NodeOf<'BlockStatement'>): boolean {
  return block.body.some((node) => is(node, 'VariableDeclaration') && node.kind.endsWith('using'));
}

export function visitVariables(node: NodeOf<'VariableDeclaration'>, parent: Node, scope: Scope, walk: Walk): void {
  walk.visitChildren(node, scope);
  if (scope.task === null || !isAwaitUsing(node) || !is(parent, 'BlockStatement', 'Program')) return;
  const site = walk.edits.site('await', scope.name, node);
  const suspend = `${walk.probes.statement('r', scope.task)};${walk.probes.statement('s', scope.task, '\0')}`;
  walk.edits.insert(node.end, `;using ${G}u\0={[Symbol.dispose](){${suspend}}};`, site, site);
  scope.suspensions++;
}
