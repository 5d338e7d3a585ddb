// Recognizes the functions that only let time pass, such as `(ms) => new Promise((resolve) => setTimeout(resolve, ms))`.

import type { Bindings } from '../bindings.ts';
import { calleeName } from '../names.ts';
import { is, isFunction, type Node, unwrap } from '../syntax.ts';

/** `sleep` after `import { setTimeout as sleep } from 'node:timers/promises'`. */
export function isPromisedTimer(name: string, { imports }: Bindings): boolean {
  return imports.get(name)?.name === 'setTimeout' && imports.get(name)!.module.endsWith('timers/promises');
}

/** The `await` and the call of `setTimeout` in them. The duration must be a parameter. A function with a fixed one may stand for work. */
export function findPauses(bindings: Bindings, source: string): ReadonlySet<Node> {
  const nodes = new Set<Node>();
  if (!source.includes('setTimeout')) return nodes;
  for (const [value, other] of bindings.values.values()) {
    if (other !== undefined || !isFunction(value!) || !value.body || !is(value.params[0], 'Identifier', 'AssignmentPattern')) continue;
    const result = onlyExpression(value.body);
    const call = is(result, 'AwaitExpression') ? unwrap(result.argument) : result;
    const timer = timerOf(call);
    const isAlias = is(call, 'CallExpression') && call.arguments.length === 1 && isPromisedTimer(calleeName(call.callee), bindings);
    const duration = isAlias ? call.arguments[0] : is(timer, 'CallExpression') ? timer.arguments[1] : undefined;
    const [parameter] = value.params;
    const name = calleeName(is(parameter, 'AssignmentPattern') ? parameter.left : parameter);
    if (is(duration, 'Identifier') && duration.name === name) nodes.add(result).add(timer ?? result);
  }
  return nodes;
}

/** The call of `setTimeout` in `new Promise((resolve) => setTimeout(resolve, ms))`. */
function timerOf(promise: Node): Node | undefined {
  const executor = is(promise, 'NewExpression') ? promise.arguments[0] : undefined;
  const call = executor && isFunction(executor) && executor.body ? onlyExpression(executor.body) : undefined;
  const isTimer = is(call, 'CallExpression') && calleeName(call.callee) === 'setTimeout' && call.arguments.length === 2;
  return isTimer && is(call.arguments[0], 'Identifier') ? call : undefined;
}

/** `X` for `{ return X; }` and `{ X; }`; any other body stays as it is. */
export function onlyExpression(body: Node): Node {
  const only = is(body, 'BlockStatement') && body.body.length === 1 ? body.body[0] : undefined;
  return unwrap((is(only, 'ReturnStatement') && only.argument) || (is(only, 'ExpressionStatement') && only.expression) || body);
}
