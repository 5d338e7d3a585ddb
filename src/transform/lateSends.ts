// Probes the async functions that send what they were given after an `await`, when their caller is no longer on the stack.

import { taskVariable } from '../model/contract/debugging.ts';
import { boundNames, canBeBlock } from './declarations.ts';
import { planProbe } from './locks/lockProbes.ts';
import { lastSegment } from './names.ts';
import { isArgument } from './probePlaces.ts';
import { existsAtRuntime } from './structure.ts';
import { type CallNode, type FunctionNode, is, isFunction } from './syntax.ts';
import { type IndexedPath, inSubtree } from './treeIndex.ts';
import type { Walk } from './walk.ts';

/** A response of HTTP has the name of its request, and output is no message. */
const otherReceivers = /^(?:res|response|reply|stdout|stderr)$/;

/** O(calls + the code of the functions that send). */
export function planLateSendProbes(walk: Walk): void {
  if (walk.isDebugged) return;
  const { lines } = walk;
  const sends = walk.tree.all('CallExpression').filter(({ node, isErased }) => !isErased && isSend(node));
  for (const [sender, calls] of Map.groupBy(sends, asyncOwnerOf)) {
    if (sender === undefined || !forwards(sender, walk)) continue;
    const { body } = sender.node;
    const first = is(body, 'BlockStatement') && body.body.find(existsAtRuntime);
    const wait = inSubtree(walk.tree.all('AwaitExpression'), sender).find(({ owner }) => owner === sender);
    const late = calls.filter(({ node }) => wait !== undefined && wait.node.end <= node.arguments[0]!.end);
    if (!first || late.length === 0) continue;
    const site = walk.edits.site('call', '', first);
    planProbe(first, 'senderCalled', site, taskVariable, walk);
    for (const { node } of late)
      planProbe(node.arguments[0]!, 'senderResumed', site, `${taskVariable},${lines.lineAt(node.start)},${lines.lineAt(node.end)}`, walk);
  }
}

/** A function that writes a literal has built the message itself. */
function isSend({ callee, arguments: [message] }: CallNode): boolean {
  if (!is(callee, 'MemberExpression') || !message || isFunction(message) || /^(?:Spread|String|Numeric)/.test(message.type)) return false;
  return (
    /^(?:write|send|postMessage)$/.test(lastSegment(callee)?.name ?? '') && !otherReceivers.test(lastSegment(callee.object)?.name ?? '')
  );
}

function asyncOwnerOf({ owner }: IndexedPath): IndexedPath<FunctionNode> | undefined {
  return owner === undefined || owner.node.async ? owner : asyncOwnerOf(owner);
}

/** Whether the user's code calls it with arguments, and it has the variable of a task. */
function forwards(path: IndexedPath<FunctionNode>, walk: Walk): boolean {
  const { node } = path;
  if (node.generator || isArgument(path) || walk.isLibrary(node) || walk.compiled.restored.get(node)) return false;
  return node.params.flatMap(boundNames).length > 0 && canBeBlock(node);
}
