// Names the event that an `await` or a promise waits for, and probes the calls that show whether it came too early.

import { escapeNonAscii } from './editList.ts';
import { planHandlerProbe } from './listeners.ts';
import { accessPathOf } from './locks/lockCall.ts';
import { planProbe } from './locks/lockProbes.ts';
import { lastSegment } from './names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, type NodeOf, unwrap } from './syntax.ts';
import type { Scope, Walk } from './walk.ts';

interface Listener {
  readonly emitter: Node;
  /** The last call of `emitter.on(…).on(…)`. Null if V8 could quote it in an error message, or a probe could move a debugger's stop. */
  readonly chain: Node | null;
}

const listens = /^(?:on|once|addListener|addEventListener)$/;

/** For `once(emitter, 'ready')` and `new Promise((resolve) => emitter.on('ready', resolve))`. */
export function addAwaitedEvent(site: number, expression: Node, walk: Walk): void {
  const events = new Map<string, Listener>();
  if (is(expression, 'CallExpression')) addChain(mappedCall(expression) ?? expression, !walk.isDebugged, events);
  else if (isFunction(expression) && expression.body) addListeners(expression.body, !walk.isDebugged, events);
  events.delete('error');
  if (events.size > 1) events.delete('data');
  if (events.size !== 1) return;
  const [event, { emitter, chain }] = [...events][0]!;
  walk.edits.describe(site, { event });
  const operands = operandsOf(emitter, event, walk);
  if (operands !== null && chain !== null) planProbe(chain, 'lateListener', site, operands, walk);
}

/** For `emitter.emit('ready')`, as a statement or as the body of an arrow function. */
export function planEmitProbe(call: Node, walk: Walk): void {
  if (!is(call, 'CallExpression') || !is(call.callee, 'MemberExpression') || lastSegment(call.callee)?.name !== 'emit') return;
  const [event] = call.arguments;
  const operands = is(event, 'StringLiteral') && !walk.isLibrary(call) ? operandsOf(call.callee.object, event.value, walk) : null;
  if (operands !== null) planProbe(call, 'unheardEvent', walk.edits.site('call', 'emit', call), operands, walk);
}

export function visitExpressionStatement(node: NodeOf<'ExpressionStatement'>, _parent: Node, scope: Scope, walk: Walk): void {
  planEmitProbe(node.expression, walk);
  planHandlerProbe(node.expression, walk);
  walk.visit(node.expression, node, scope);
}

function operandsOf(emitter: Node, event: string, walk: Walk): string | null {
  const path = accessPathOf(emitter, walk);
  return path === null ? null : escapeNonAscii(`[${path}],${JSON.stringify(event)}`);
}

/** The innermost call of `Promise.all(workers.map((worker) => once(worker, 'exit')))`. */
function mappedCall({ callee, arguments: [list] }: CallNode): CallNode | null {
  const mapper = lastSegment(callee)?.name === 'all' && is(list, 'CallExpression') ? list.arguments[0] : null;
  return is(mapper, 'ArrowFunctionExpression') && is(mapper.body, 'CallExpression') ? mapper.body : null;
}

function addListeners(node: Node, isWhole: boolean, events: Map<string, Listener>): void {
  if (is(node, 'CallExpression')) addChain(node, isWhole, events);
  if (!isFunction(node)) forEachChild(node, (child) => addListeners(child, is(node, 'ExpressionStatement'), events));
}

function addChain(chain: CallNode, isWhole: boolean, events: Map<string, Listener>): void {
  const names: string[] = [];
  let emitter: Node = chain;
  while (is(emitter, 'CallExpression')) {
    const callee = unwrap(emitter.callee);
    const name = lastSegment(callee)?.name ?? '';
    const event = emitter.arguments.find((each) => is(each, 'StringLiteral'));
    if (event === undefined || !listens.test(name)) break;
    if (!events.has(event.value)) names.push(event.value);
    emitter = emitter.arguments[0] === event && is(callee, 'MemberExpression') ? callee.object : emitter.arguments[0]!;
  }
  for (const name of names) events.set(name, { emitter, chain: isWhole ? chain : null });
}
