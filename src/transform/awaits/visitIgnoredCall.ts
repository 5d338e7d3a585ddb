// The probes around a call that may lack an `await`.

import { lastName } from '../../model/facts/sites.ts';
import { hasWord } from '../../model/words.ts';
import { visitCall } from '../calls.ts';
import { boundNames } from '../declarations.ts';
import { escapeNonAscii } from '../editList.ts';
import { calleeName } from '../names.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import type { Scope, Walk } from '../walk.ts';
import { namedCallback } from './callbacks.ts';
import { sideEffectsOf } from './effects.ts';
import { isPromisedTimer } from './pauses.ts';

/** `save(order);` → `j(site,save(order));`, and `list.forEach(save)` → `J(I(site),list.forEach(save))` */
export function visitIgnoredCall(node: CallNode, parent: Node, scope: Scope, walk: Walk): void {
  const use = walk.ignoredCalls.get(node);
  if (use === undefined || walk.isLibrary(node)) return visitCall(node, parent, scope, walk);
  const name = calleeName(node.callee);
  if (use === 'destructured') {
    if (scope.isAsyncFunction) walk.edits.site('result', name, node, { use, caller: scope.name });
    return visitCall(node, parent, scope, walk);
  }
  if (use === 'named callback') {
    const callback = namedCallback(node, true)!;
    const site = walk.edits.site('result', `${name}(${callback})`, node, { use, passedTo: name, callback });
    walk.edits.insert(node.start, walk.probes.open('J', walk.probes.statement('I', '\0')), site);
  } else {
    const site = walk.edits.site('result', name, node, { use, ...(isPromisedTimer(name, walk.bindings) && { role: 'pause' }) });
    if (walk.bindings.values.get(lastName(name))?.every(catchesErrors)) walk.edits.describe(site, { role: 'catches errors' });
    walk.edits.insert(node.start, walk.probes.open('j', '\0'), site);
  }
  visitCall(node, parent, scope, walk);
  walk.edits.insert(node.end, ')');
}

function catchesErrors(callee: Node): boolean {
  const [first, other] = isFunction(callee) && is(callee.body, 'BlockStatement') ? callee.body.body : [];
  return other === undefined && is(first, 'TryStatement') && !!first.handler && !sideEffectsOf(first.handler).types.has('ThrowStatement');
}

/** `const { rows } = query()` → `const {}=I(site),{ rows } = query(),{}=rows===void 0&&J(site,0)`: a promise has none of the properties. */
export function visitDeclarator(node: NodeOf<'VariableDeclarator'>, _parent: Node, scope: Scope, walk: Walk): void {
  const { id, init } = node;
  const isSuspect = is(id, 'ObjectPattern') && is(init, 'CallExpression') && walk.ignoredCalls.has(init) && !walk.isLibrary(init);
  if (!isSuspect || scope.namespace !== null || sideEffectsOf(node).awaits.length > 0) return walk.visitChildren(node, scope);
  const names = boundNames(id);
  // An error is missing from most results.
  if (names.every((name) => hasWord(name, 'error'))) return walk.visitChildren(node, scope);
  const { edits, probes } = walk;
  const site = edits.site('result', calleeName(init.callee), init, { use: 'used as value' });
  edits.insert(node.start, `{}=${probes.statement('I', '\0')},`, site);
  walk.visitChildren(node, scope);
  edits.insert(
    node.end,
    `,{}=${names.map((name) => `${escapeNonAscii(name)}===void 0&&`).join('')}${probes.statement('J', '\0', 0)}`,
    site,
  );
}
