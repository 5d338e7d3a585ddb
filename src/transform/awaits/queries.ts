// Guesses from its words whether an awaited call only reads data, so that it may run at the same time as others.

import { wordsOf } from '../../model/wordsOf.ts';
import { calleeName } from '../names.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';

const reading =
  /\b(?:get|fetch|load|read file|read json|readdir|find|query|lookup|look up|list|search|count|select|l?stat|download|retrieve|request|call|check|scrape|resolve|enrich|by|api|db|repo|repository|service)\b/;
const changing =
  /^(?:create|insert|update|upsert|delete|remove|save|write|set|add|put|post|patch|send|push|pop|shift|take|acquire|begin|commit|run|exec|open|start|wait|login|charge|reserve|incr|increment)\b|\b(?:next|lock|connect|connection|port|input|or create|and)\b/;
/** In the arguments: HTTP methods and SQL. */
const changingText =
  /\b(?:POST|PUT|PATCH|DELETE)\b|['"`]\s*(?:insert|update|delete|create|alter|drop|begin|INSERT|UPDATE|CREATE|ALTER|DROP|BEGIN)\b/;
const bodyReaders = /(?:^|\.)(?:json|text|arrayBuffer|blob|bytes)$/;

/** The name of the called function; null if it may change something. */
export function queryName({ argument }: NodeOf<'AwaitExpression'>, source: string): string | null {
  const call = firstCall(argument);
  if (call === null || call.arguments.some(isFunction) || changingText.test(source.slice(call.start, call.end))) return null;
  const name = calleeName(call.callee);
  return reading.test(wordsOf(name)) && !changing.test(wordsOf(name.split('.').at(-1)!)) ? name : null;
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
