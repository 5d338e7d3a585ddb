// Recognizes leases: requests for a mutex or a pooled connection whose release can't be followed, because it is in another function.

import { endsWithWord, hasWord, namesMutex } from '../../model/words.ts';
import { canBeBlock } from '../declarations.ts';
import { calleeName } from '../names.ts';
import { type CallNode, type FunctionNode, is, isErased, type Node } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { addLockSite, cluesOf, describeCall, type LockCall } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';
import { pathToRequestedLock, planReceiver } from './receivers.ts';

/** Whether a call takes something that must be given back. */
export function needsRelease(call: LockCall): boolean {
  const { method, receiver, origins } = call;
  if (receiver === null || !/^(?:acquire|lock|connect|getConnection)$/.test(method)) return false;
  if (method === 'getConnection' || isPool(call)) return true;
  // A semaphore may count items, and then its consumer is meant to wait.
  const startsEmpty = origins.some(({ arguments: [first] }) => is(first, 'NumericLiteral') && first.value === 0);
  return method !== 'connect' && (namesMutex(cluesOf(call)) || !(startsEmpty || hasWord(call.text, 'counter')));
}

export function isPool({ text, method, origins }: LockCall): boolean {
  return [text.slice(0, -method.length), ...origins.map(({ callee }) => calleeName(callee))].some((name) => endsWithWord(name, 'pool'));
}

/** `request` returns the promise, if there is one. `grant` is the `await`, or the start of the callback. */
export function planLease(call: LockCall, request: Node, grant: Node, walk: Walk): void {
  const path = needsRelease(call) ? pathToRequestedLock(call, true, walk) : null;
  if (path === null || walk.isLibrary(request)) return;
  const site = addLockSite(call, call.node, walk);
  planReceiver(call, site, 'request', walk);
  planProbe(request, 'leaseRequested', site, path, walk);
  planProbe(grant, 'leaseGranted', site, '', walk);
}

/** `pool.acquire().then((client) => …)` and `pool.connect((error, client) => …)` */
export function planCallbackLease(node: CallNode, walk: Walk): void {
  const callback = node.arguments[0];
  if (node.type !== 'CallExpression' || !is(callback, 'ArrowFunctionExpression', 'FunctionExpression')) return;
  const outer = describeCall(node, walk);
  const isChained = outer.method === 'then' && is(outer.receiver, 'CallExpression');
  if (!isChained && !/^(?:connect|getConnection)$/.test(outer.method)) return;
  const start = startOf(callback);
  if (start) planLease(isChained ? describeCall(outer.receiver, walk) : outer, node, start, walk);
}

/** Where a probe at the start of a function goes. */
export function startOf(node: FunctionNode): Node | null | undefined {
  const { body } = node;
  if (!is(body, 'BlockStatement')) return is(body, 'AwaitExpression') ? null : body;
  return canBeBlock(node) ? body.body.find((each) => !isErased(each)) : null;
}
