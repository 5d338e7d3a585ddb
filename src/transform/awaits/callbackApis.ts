// Recognizes awaited calls that seem to report their end by a callback or an event, instead of a promise.

import { calleeName } from '../names.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';

/** The name of the called function; null for any other `await`. */
export function callbackApiName({ argument }: NodeOf<'AwaitExpression'>, parent: Node): string | null {
  const call = unwrap(argument);
  if (!is(call, 'CallExpression')) return null;
  const name = calleeName(call.callee);
  const method = name.split('.').at(-1)!;
  return takesCallback(call, method) || (is(parent, 'ExpressionStatement') && endsLater(call, method)) ? name : null;
}

function takesCallback({ arguments: args }: CallNode, method: string): boolean {
  const last = args.at(-1);
  if (last === undefined || !isFunction(last) || /^(?:then|catch|on|once|use|listen|after|rejects|throws)$|Handler$/.test(method))
    return false;
  return /^_?err(?:or)?\b|^e,(?!(?:i|idx|index)\b)/.test(last.params.map(calleeName).join());
}

function endsLater({ callee, arguments: [first, second] }: CallNode, method: string): boolean {
  if (first === undefined) return false;
  // Code rarely depends on the end of a response or of the output.
  if (method === 'pipe') return !/\b(?:res|response|stdout|stderr)$/.test(calleeName(first));
  if (method === 'on' || method === 'once') return is(first, 'StringLiteral') && /^(?:finish|end|close|exit)$/.test(first.value);
  if (method === 'setTimeout') return is(callee, 'Identifier') && second !== undefined;
  const isCommand = is(first, 'StringLiteral', 'TemplateLiteral') || /cmd|command|execPath/i.test(calleeName(first));
  return isCommand && /^(?:(?:cp|child_process|childProcess)\.)?(?:exec|execFile|spawn)$/.test(calleeName(callee));
}
