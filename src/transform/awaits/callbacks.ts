// Recognizes the callbacks of array methods, servers and test runners.

import { testCalls } from '../../model/testRunners.ts';
import { calleeName, methodName } from '../names.ts';
import { responseOf, usersOf } from '../parameters.ts';
import type { FunctionNode } from '../syntax.ts';
import { type CallNode, is, type Node } from '../syntax.ts';

export function takesPredicate({ callee }: CallNode): boolean {
  return is(callee, 'MemberExpression') && /\b(?:filter|some|every|find)$/.test(methodName(callee));
}

/** `check(x)` for the bodies `!check(x)` and `{ return check(x); }`. */
export function resultCall(body: Node): CallNode | undefined {
  const last = is(body, 'BlockStatement') ? body.body.at(-1) : body;
  const result = is(last, 'ReturnStatement') ? last.argument : last;
  const call = is(result, 'UnaryExpression') && result.operator === '!' ? result.argument : result;
  return is(call, 'CallExpression') ? call : undefined;
}

/** `load(id)` for `ids.map((id) => load(id))`. */
export function mappedCall({ callee, arguments: [callback] }: CallNode): CallNode | undefined {
  const isMap = is(callback, 'ArrowFunctionExpression') && !callback.async && /\bmap$/.test(methodName(callee));
  return isMap ? resultCall(callback.body!) : undefined;
}

/** `save` for `list.forEach(save)`; null unless the call would ignore the promises of a function that it gets by name. */
export function namedCallback(call: CallNode, isDropped: boolean): string | null {
  const [callback] = call.arguments;
  if (!is(callback, 'Identifier', 'MemberExpression')) return null;
  const isIgnored = takesPredicate(call) || (isDropped && /\b(?:forEach|map)$/.test(methodName(call.callee)));
  return isIgnored && calleeName(callback) !== 'Boolean' ? calleeName(callback) : null;
}

const testOrSetup = new RegExp(`^(?:${testCalls.test}|${testCalls.setup})$`);

/** A request handler, a test or a hook. A test with `done` waits in its own way. */
export function isEntryPoint(node: FunctionNode, parent: Node, source: string): boolean {
  if (responseOf(node, parent, source) !== undefined) return true;
  if (!is(parent, 'CallExpression') || !testOrSetup.test(calleeName(parent.callee))) return false;
  const context = node.params.map(calleeName).join();
  return context === 't' || (node.params.length < 2 && usersOf(context, node).every((user) => is(user, 'MemberExpression')));
}
