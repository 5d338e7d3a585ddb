// Decides whether an awaited call may only read data, so that it may run at the same time as others.

import { lastName } from '../../model/facts/sites.ts';
import { hasWord, startsWithWord } from '../../model/words.ts';
import type { Bindings } from '../bindings.ts';
import { calleeName } from '../names.ts';
import { type CallNode, type FunctionParts, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { effectsOf } from './effects.ts';
import { onlyExpression } from './pauses.ts';

/** In the arguments: HTTP methods and SQL. */
const changingText =
  /\b(?:POST|PUT|PATCH|DELETE)\b|['"`]\s*(?:insert|update|delete|create|alter|drop|begin|INSERT|UPDATE|CREATE|ALTER|DROP|BEGIN)\b/;
const bodyReaders = /(?:^|\.)(?:json|text|arrayBuffer|blob|bytes)$/;

const maxWrapperDepth = 3;
const maxNamesakes = 4;

export interface QueryFile {
  readonly source: string;
  readonly bindings: Bindings;
}

export interface Query {
  /** Of the called function. */
  readonly name: string;
  /** Otherwise, the trace must show what the call did. */
  readonly isCertain: boolean;
}

/** Null unless the expression is a call of which nothing suggests that it changes something. */
export function queryOf(expression: Node, file: QueryFile, depth = 0): Query | null {
  const call = firstCall(expression);
  if (call === null || call.arguments.some(isFunction) || changingText.test(file.source.slice(call.start, call.end))) return null;
  const name = calleeName(call.callee);
  if (startsWithWord(name, 'changingVerb') || hasWord(lastName(name), 'ordered') || name.startsWith('Promise.')) return null;
  if (hasWord(name, 'reading') || /^[a-z]+(?:Of|For)$/.test(name)) return { name, isCertain: true };
  const functions = (file.bindings.values.get(lastName(name)) ?? []).filter(isFunction);
  if (functions.length > maxNamesakes || functions.some(changesOuterState)) return null;
  // `(id) => db.get(id)`
  const wraps = ({ body }: FunctionParts): boolean => !!body && queryOf(resultOf(body), file, depth + 1)?.isCertain === true;
  return { name, isCertain: depth < maxWrapperDepth && functions.length > 0 && functions.every(wraps) };
}

function resultOf(body: Node): Node {
  const result = onlyExpression(body);
  return is(result, 'AwaitExpression') ? result.argument : result;
}

const verdicts = new WeakMap<Node, boolean>();

function changesOuterState(node: Node & FunctionParts): boolean {
  if (!verdicts.has(node)) {
    const { changed, declared } = effectsOf(node.body ?? node);
    const isOuter = (name: string): boolean => !declared.has(name) && name !== 'console';
    verdicts.set(node, [...changed].some(isOuter));
  }
  return verdicts.get(node)!;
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
