// Recognizes awaited calls that seem to report their end by a callback or an event, instead of a promise.

import { endsWithWord } from '../../model/words.ts';
import type { Bindings } from '../bindings.ts';
import { calleeName } from '../names.ts';
import { isErrorFirst } from '../parameters.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';

const startsProcess = /^(?:exec|execFile|spawn)$/;

/** The name of the called function; null for any other `await`. */
export function callbackApiName({ argument }: NodeOf<'AwaitExpression'>, parent: Node, { imports }: Bindings): string | null {
  const call = unwrap(argument);
  if (!is(call, 'CallExpression')) return null;
  const name = calleeName(call.callee);
  const method = name.split('.').at(-1)!;
  return takesCallback(call, method) || (is(parent, 'ExpressionStatement') && endsLater(call, method, imports)) ? name : null;
}

function takesCallback({ arguments: args }: CallNode, method: string): boolean {
  const last = args.at(-1);
  if (last === undefined || !isFunction(last) || /^(?:then|catch|on|once|use|listen|after|rejects|throws)$|Handler$/.test(method))
    return false;
  // `(e, i)` is an element with its index.
  return isErrorFirst(last, method) && !/^e(?:$|,(?:i|idx|index)\b)/.test(last.params.map(calleeName).join());
}

function endsLater({ callee, arguments: [first, second] }: CallNode, method: string, imports: Bindings['imports']): boolean {
  if (first === undefined) return false;
  // Code rarely depends on the end of a response or of the output.
  if (method === 'pipe') return !endsWithWord(calleeName(first), 'output');
  if (method === 'on' || method === 'once') return is(first, 'StringLiteral') && /^(?:finish|end|close|exit)$/.test(first.value);
  if (method === 'setTimeout') return is(callee, 'Identifier') && second !== undefined;
  const [variable, member] = calleeName(callee).split('.');
  const imported = imports.get(variable!);
  if (imported?.module.endsWith('child_process')) return startsProcess.test(member ?? imported.name);
  return is(first, 'StringLiteral', 'TemplateLiteral') && member === undefined && startsProcess.test(method);
}
