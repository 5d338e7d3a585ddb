// Tells the tracer which lock a computed receiver is, as in `forks[right(i)].acquire()`, without evaluating it a second time.
//
//     forks[right(i)].acquire()     the path `forks`, `right`, `i` leads to a placeholder, which from now on stands for this fork
//     nextFork().acquire()          no path tells the results apart, so the call has a placeholder that stands for the latest one

import { runtimeGlobal } from '../../model/contract/launch.ts';
import { someChild } from '../children.ts';
import { escapeNonAscii } from '../editList.ts';
import { is, type Node } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { accessPathOf, isLimiter, type LockCall, pathToLock } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';

/** As {@link pathToLock}, for any receiver. The path is valid only until the call runs again. */
export function pathToRequestedLock(call: LockCall, mayHaveKey: boolean, walk: Walk): string | null {
  return pathToLock(call, mayHaveKey, walk, needsOwnPath(call, walk) ? ownPathOf(call) : undefined);
}

/** Plans nothing if the tracer can read the receiver by its path. `lockComputed` gets the receiver, its path, and whether that is reused. */
export function planReceiver(call: LockCall, site: number, use: 'request' | 'job', walk: Walk): void {
  const receiver = computedReceiverOf(call, walk);
  if (receiver === null) return;
  const isReused = use === 'request' && needsOwnPath(call, walk);
  const path = isReused ? ownPathOf(call) : accessPathOf(receiver, walk);
  if (path !== null) planProbe(receiver, 'lockComputed', site, escapeNonAscii(`[${path}],${isReused}`), walk);
}

/** A probe inside an optional chain would end that chain. */
function computedReceiverOf(call: LockCall, walk: Walk): Node | null {
  const { node, receiver } = call;
  if (receiver === null || node.type !== 'CallExpression' || isLimiter(call, walk)) return null;
  if (receiver.type === 'Super' || is(receiver, 'Identifier', 'SequenceExpression')) return null;
  const isComputed = accessPathOf(receiver, walk) === null || contains(receiver, (each) => is(each, 'CallExpression'));
  return isComputed ? receiver : null;
}

function needsOwnPath(call: LockCall, walk: Walk): boolean {
  const receiver = computedReceiverOf(call, walk);
  if (receiver === null) return false;
  // The call could run again between its receiver and its request.
  if (call.node.arguments.some((argument) => contains(argument, (each) => is(each, 'AwaitExpression', 'YieldExpression')))) return false;
  return accessPathOf(receiver, walk) === null || contains(receiver, (each) => is(each, 'CallExpression') && each.arguments.length === 0);
}

function ownPathOf({ node }: LockCall): string {
  return `${runtimeGlobal},[${node.end}]`;
}

function contains(node: Node, isFound: (node: Node) => boolean): boolean {
  return isFound(node) || someChild(node, (child) => contains(child, isFound));
}
