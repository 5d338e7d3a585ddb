// Names the event that an `await` or a promise waits for, in a site without a probe.

import { lastSegment } from './names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, unwrap } from './syntax.ts';
import type { Walk } from './walk.ts';

const listens = /^(?:on|once|addListener|addEventListener)$/;

/** For `once(emitter, 'ready')` and `new Promise((resolve) => emitter.on('ready', resolve))`. Call it right after adding their site. */
export function addAwaitedEvent(expression: Node, walk: Walk): void {
  const events = new Set<string>();
  if (is(expression, 'CallExpression')) addEvent(mappedCall(expression) ?? expression, events);
  else if (isFunction(expression) && expression.body) addListeners(expression.body, events);
  events.delete('error');
  if (events.size === 1) walk.edits.site('awaited event', [...events][0]!, expression);
}

/** The innermost call of `Promise.all(workers.map((worker) => once(worker, 'exit')))`. */
function mappedCall({ callee, arguments: [list] }: CallNode): CallNode | null {
  const mapper = lastSegment(callee)?.name === 'all' && is(list, 'CallExpression') ? list.arguments[0] : null;
  return is(mapper, 'ArrowFunctionExpression') && is(mapper.body, 'CallExpression') ? mapper.body : null;
}

function addListeners(node: Node, events: Set<string>): void {
  if (is(node, 'CallExpression')) addEvent(node, events);
  if (!isFunction(node)) forEachChild(node, (child) => addListeners(child, events));
}

function addEvent(call: CallNode, events: Set<string>): void {
  const callee = unwrap(call.callee);
  const name = lastSegment(is(callee, 'SequenceExpression') ? callee.expressions.at(-1)! : callee)?.name ?? '';
  const event = call.arguments.find((each) => is(each, 'StringLiteral'));
  if (event !== undefined && listens.test(name)) events.add(event.value);
}
