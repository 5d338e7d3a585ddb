// Names the anonymous callbacks of `then`, `catch`, `finally` and timers after what they call, or after the function around them.

import { countBefore } from '../model/columns/binarySearch.ts';
import type { SiteFacts } from '../model/facts/sites.ts';
import { anonymous, calleeName, lastSegment, nameOfNode } from './names.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import type { Walk } from './walk.ts';

/** `then(checkPassword)` for `.then(() => checkPassword(user))`, and `then in logIn` for a callback that calls nothing. `at` is the site. */
export function factsOfReaction(call: CallNode, method: string, at: Node, walk: Walk): SiteFacts {
  const callback = unwrap(call.arguments[0]!);
  const [caller, returned] = [enclosingName(call, walk), returnedCallOf(callback)];
  const callee = returned ?? lastSegment(isFunction(callback) ? (calleeOfOnlyStatement(callback) ?? callback) : callback);
  return {
    ...(caller !== undefined && { caller }),
    ...(callee !== null ? { knownAs: `${method}(${callee.name})` } : caller !== undefined && { knownAs: `${method} in ${caller}` }),
    ...(returned && { returnedCall: returned.name, linesBelow: walk.source.slice(at.start, returned.at.start).split('\n').length - 1 }),
  };
}

/** `setTimeout(retry)` for `setTimeout(() => retry(job), 100)`. A method, such as `socket.end`, says too little to name tasks. */
export function factsOfTimer(call: CallNode, method: string): SiteFacts {
  const callback = unwrap(call.arguments[0]!);
  const callee = isFunction(callback) && !callback.async ? calleeOfOnlyStatement(callback) : undefined;
  const isOwn = is(callee, 'Identifier') || (is(callee, 'MemberExpression') && callee.object.type === 'ThisExpression');
  const name = isOwn ? lastSegment(callee)?.name : undefined;
  if (name !== undefined) return { knownAs: `${method}(${name})` };
  if (!is(callee, 'MemberExpression') || callee.computed) return {};
  // A step shows what it has printed.
  return lastSegment(callee.object)?.name === 'console' ? {} : { calledMethod: calleeName(callee) };
}

/** The function whose result the callback returns in its last statement. */
function returnedCallOf(callback: Node): ReturnType<typeof lastSegment> {
  const body = isFunction(callback) ? callback.body : undefined;
  const last = is(body, 'BlockStatement') ? body.body.at(-1) : undefined;
  const result = is(last, 'ReturnStatement') ? last.argument : body;
  const value = result && unwrap(result);
  return is(value, 'CallExpression') ? lastSegment(value.callee) : null;
}

function calleeOfOnlyStatement(callback: Node): Node | undefined {
  const body = isFunction(callback) ? callback.body : undefined;
  const only = is(body, 'BlockStatement') && body.body.length === 1 ? body.body[0] : body;
  const value = is(only, 'ExpressionStatement') ? only.expression : only;
  return is(value, 'CallExpression') ? value.callee : undefined;
}

/** Of the innermost function around a node that has a name. O(log functions + depth). */
export function enclosingName({ start }: Node, { tree, source }: Walk): string | undefined {
  const functions = tree.all('Function');
  let path = functions[countBefore(functions.length, (at) => functions[at]!.node.start <= start) - 1];
  for (; path !== undefined; path = path.owner) {
    const name = path.node.end > start ? nameOfNode(path.node, path.parent!.node, source) : anonymous;
    if (name !== anonymous) return name;
  }
  return undefined;
}
