// Probes the synchronous functions that are passed as listeners of messages, data, lines and connections, so that their calls have a name.

import { planProbe } from './locks/lockProbes.ts';
import { calleeName, lastSegment } from './names.ts';
import { type CallNode, is, type Node } from './syntax.ts';
import type { Walk } from './walk.ts';

const listens = /^(?:on|addListener|addEventListener)$/;
const events = /^(?:message|data|line|connection)$/;

/** For `port.on('message', listener)` and `createServer(listener)`. */
export function planListenerProbe({ callee, arguments: args }: CallNode, walk: Walk): void {
  const method = lastSegment(callee)?.name ?? '';
  const event = args[0];
  const second = args[1];
  if (method === 'createServer' && args.length > 0) plan(args.at(-1)!, args.at(-1)!, `${calleeName(callee)}(…)`, walk);
  else if (second !== undefined && listens.test(method) && is(event, 'StringLiteral') && events.test(event.value))
    plan(second, second, `${calleeName(callee)}('${event.value}', …)`, walk);
}

/** For `port.onmessage = listener`. The probe surrounds the assignment, from which V8 infers the name of the function. */
export function planHandlerProbe(node: Node, walk: Walk): void {
  if (is(node, 'AssignmentExpression') && node.operator === '=' && lastSegment(node.left)?.name === 'onmessage')
    plan(node, node.right, calleeName(node.left), walk);
}

/** Async functions are tasks anyway. Under a debugger, the probe would add a stop. */
function plan(probed: Node, listener: Node, anonymousName: string, walk: Walk): void {
  if (walk.isDebugged || walk.isLibrary(listener)) return;
  const isLiteral = is(listener, 'ArrowFunctionExpression', 'FunctionExpression');
  if (isLiteral && (listener.async || listener.generator)) return;
  const name = isLiteral ? (listener.id?.name ?? anonymousName) : lastSegment(listener)?.name;
  if (name !== undefined) planProbe(probed, 'listenerPassed', walk.edits.site('call', name, listener), '', walk);
}
