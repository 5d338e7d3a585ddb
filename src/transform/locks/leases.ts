// Recognizes leases: requests for a mutex or a pooled connection whose release can't be followed, because it is in another function.

import { namesMutex } from '../../model/lockNames.ts';
import { canBeBlock } from '../declarations.ts';
import { type CallNode, is, isErased, type Node } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { describeCall, type LockCall, pathToLock, siteNameOf } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';

const takesFromPool = /pool\.(?:acquire|connect|getConnection)$/i;

/** `request` returns the promise, if there is one. `grant` is the `await`, or the start of the callback. */
export function planLease(call: LockCall, request: Node, grant: Node, walk: Walk): void {
  // A semaphore may count items, and then its consumer is meant to wait.
  const needsRelease = takesFromPool.test(call.text) || (/\.(?:acquire|lock)$/.test(call.text) && namesMutex(call.text));
  const path = needsRelease ? pathToLock(call, true, walk) : null;
  if (path === null || walk.isLibrary(request)) return;
  const site = walk.edits.site('lock', siteNameOf(call), call.node);
  planProbe(request, 'leaseRequested', site, path, walk);
  planProbe(grant, 'leaseGranted', site, '', walk);
}

/** `pool.acquire().then((client) => …)` and `pool.connect((error, client) => …)` */
export function planCallbackLease(node: CallNode, walk: Walk): void {
  const [callback] = node.arguments;
  if (node.type !== 'CallExpression' || !is(callback, 'ArrowFunctionExpression', 'FunctionExpression')) return;
  const outer = describeCall(node, walk);
  const isChained = outer.method === 'then' && is(outer.receiver, 'CallExpression');
  if (!isChained && !/^(?:connect|getConnection)$/.test(outer.method)) return;
  const start = startOf(callback.body);
  if (start) planLease(isChained ? describeCall(outer.receiver, walk) : outer, node, start, walk);
}

/** Where a probe at the start of a function goes. */
export function startOf(body: Node | null | undefined): Node | null | undefined {
  if (!is(body, 'BlockStatement')) return is(body, 'AwaitExpression') ? null : body;
  return canBeBlock(body) ? body.body.find((each) => !isErased(each)) : null;
}
