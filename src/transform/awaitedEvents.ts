// Names the event that an `await` or a promise waits for.

import { forEachChild } from './children.ts';
import { lastSegment } from './names.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import type { Walk } from './walk.ts';

const listens = /^(?:on|once|addListener|addEventListener)$/;

/** For `once(emitter, 'ready')` and `new Promise((resolve) => emitter.on('ready', resolve))`. */
export function addAwaitedEvent(site: number, expression: Node, walk: Walk): void {
  const events = new Set<string>();
  if (is(expression, 'CallExpression')) addChain(mappedCall(expression) ?? expression, events);
  else if (isFunction(expression) && expression.body) addListeners(expression.body, events);
  events.delete('error');
  if (events.size > 1) events.delete('data');
  if (events.size === 1) walk.edits.describe(site, { event: [...events][0]! });
}

/** The innermost call of `Promise.all(workers.map((worker) => once(worker, 'exit')))`. */
function mappedCall({ callee, arguments: [list] }: CallNode): CallNode | null {
  const mapper = lastSegment(callee)?.name === 'all' && is(list, 'CallExpression') ? list.arguments[0] : null;
  return is(mapper, 'ArrowFunctionExpression') && is(mapper.body, 'CallExpression') ? mapper.body : null;
}

function addListeners(node: Node, events: Set<string>): void {
  if (is(node, 'CallExpression')) addChain(node, events);
  if (!isFunction(node)) forEachChild(node, (child) => addListeners(child, events));
}

function addChain(chain: CallNode, events: Set<string>): void {
  let emitter: Node = chain;
  while (is(emitter, 'CallExpression')) {
    const callee = unwrap(emitter.callee);
    const event = emitter.arguments.find((each) => is(each, 'StringLiteral'));
    if (event === undefined || !listens.test(lastSegment(callee)?.name ?? '')) break;
    events.add(event.value);
    emitter = emitter.arguments[0] === event && is(callee, 'MemberExpression') ? callee.object : emitter.arguments[0]!;
  }
}
