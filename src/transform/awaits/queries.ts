// Guesses from its words whether an awaited call only reads data, so that it may run at the same time as others.

import { wordsOf } from '../../model/wordsOf.ts';
import { calleeName, nameOf } from '../names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';

const reading =
  /\b(?:get|fetch|load|read file|read json|readdir|find|query|lookup|look up|list|search|count|select|l?stat|download|retrieve|request|call|check|scrape|resolve|enrich|by|api|db|repo|repository|service)\b|^\w+ (?:of|for)$/;
const changing =
  /^(?:create|insert|update|upsert|delete|remove|save|write|set|add|put|post|patch|send|push|pop|shift|take|acquire|begin|commit|run|exec|open|start|wait|login|charge|reserve|incr|increment)\b|\b(?:next|lock|connect|connection|port|input|or create|and)\b/;
/** In the arguments: HTTP methods and SQL. */
const changingText =
  /\b(?:POST|PUT|PATCH|DELETE)\b|['"`]\s*(?:insert|update|delete|create|alter|drop|begin|INSERT|UPDATE|CREATE|ALTER|DROP|BEGIN)\b/;
const bodyReaders = /(?:^|\.)(?:json|text|arrayBuffer|blob|bytes)$/;

export interface QueryFile {
  readonly source: string;
  /** By name: whether each such function does nothing but return a query, like `(id) => db.get(id)`. */
  readonly wrappers: ReadonlyMap<string, boolean>;
}

/** O(program). */
export function findQueryWrappers(program: Node, source: string): QueryFile {
  const file = { source, wrappers: new Map<string, boolean>() };
  const visit = (node: Node, parent: Node): void => {
    if (isFunction(node) && node.body) {
      const [name, argument] = [nameOf(node, parent, source).split('.').at(-1)!, onlyResult(node.body)];
      file.wrappers.set(name, file.wrappers.get(name) !== false && queryName({ argument }, file) !== null);
    }
    forEachChild(node, (child) => visit(child, node));
  };
  if (source.includes('await')) visit(program, program);
  return file;
}

/** `X` for `{ return await X; }`; any other block stays as it is. */
function onlyResult(body: Node): Node {
  const first = is(body, 'BlockStatement') ? body.body[0] : undefined;
  const result = (is(first, 'ReturnStatement') && first.argument) || body;
  return is(result, 'AwaitExpression') ? result.argument : result;
}

/** The name of the called function; null if it may change something. */
export function queryName(node: { readonly argument: Node }, file: QueryFile): string | null {
  const name = possibleQueryName(node, file);
  return name !== null && (reading.test(wordsOf(name)) || file.wrappers.get(name.split('.').at(-1)!)) ? name : null;
}

/** The name of the called function; null if its words show that it changes something. */
export function possibleQueryName({ argument }: { readonly argument: Node }, { source }: QueryFile): string | null {
  const call = firstCall(argument);
  if (call === null || call.arguments.some(isFunction) || changingText.test(source.slice(call.start, call.end))) return null;
  const name = calleeName(call.callee);
  return changing.test(wordsOf(name.split('.').at(-1)!)) ? null : name;
}

/** `await response.json()`, which completes the query before it. */
export function readsBody({ argument }: NodeOf<'AwaitExpression'>): boolean {
  const call = firstCall(argument);
  return call !== null && bodyReaders.test(calleeName(call.callee));
}

/** `fetch(url)` for `fetch(url).then(parse)`. */
function firstCall(expression: Node): CallNode | null {
  const call = unwrap(expression);
  if (!is(call, 'CallExpression')) return null;
  const { callee } = call;
  return is(callee, 'MemberExpression') && /^(?:then|catch)$/.test(calleeName(callee)) ? firstCall(callee.object) : call;
}
