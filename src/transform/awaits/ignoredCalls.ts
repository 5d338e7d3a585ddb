// Finds the calls where `await` is missing if they return a promise: their result is dropped, or used as a plain value.

import type { SiteKind } from '../../model/vocabulary.ts';
import { calleeName, nameOf } from '../names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, unwrap } from '../syntax.ts';
import { canBeQuoted, type ResultUse, useOfChild } from './resultUse.ts';

/** The code of a function or module, with that of its `forEach` callbacks. */
interface Body {
  /** Whether any call is suspect, because the code is async or ends the process. Elsewhere, only calls of the file's async functions are. */
  isSuspect: boolean;
  readonly calls: Map<CallNode, SiteKind>;
  /** By variable: the call that initializes it. */
  readonly variables: Map<string, CallNode>;
  readonly values: Set<string>;
  readonly awaited: Set<string>;
  /** Of the calls that are neither awaited nor destructured. */
  readonly otherNames: Set<string>;
}

interface Context {
  readonly body: Body;
  readonly isQuoted: boolean;
  readonly isInTry: boolean;
}

/** Calls that return no promise, or one that is not meant to be awaited. */
const harmless = [
  /^(?:console|process|performance|path|Math|JSON|Object|Array|Number|String|Date|Buffer|Atomics|test|it|describe|suite)(?:\.|$)/,
  /(?:^|\.)(?:then|catch|finally|on|off|emit|push|forEach|map|filter|slice|split|join|includes|resolve|reject|require|assert|ok|…)$/,
  /^(?:set|clear)(?:Timeout|Interval|Immediate)$|^queueMicrotask$|Sync$|[eE]qual$|^__/,
];

/** O(program). */
export function findIgnoredCalls(program: Node, source: string): ReadonlyMap<Node, SiteKind> {
  const bodies: Body[] = [];
  const asyncNames = new Set<string>();
  const enter = (isSuspect: boolean): Context => {
    bodies.push({ isSuspect, calls: new Map(), variables: new Map(), values: new Set(), awaited: new Set(), otherNames: new Set() });
    return { body: bodies.at(-1)!, isQuoted: false, isInTry: false };
  };
  const visit = (node: Node, parent: Node, use: ResultUse, context: Context): void => {
    if (!isFunction(node)) {
      noteUse(node, use, context);
      if (is(node, 'CallExpression')) noteDestructuring(node, parent, context.body);
      forEachChild(node, (child) => visit(child, node, useOfChild(child, node, use), contextOfChild(child, node, context)));
    } else if (node.body) {
      if (node.async) asyncNames.add(nameOf(node, parent, source));
      const result = node.async ? 'passed' : useOfCallback(parent, context.body);
      visit(node.body, node, result, result === 'passed' ? enter(node.async) : { ...context, isQuoted: false });
    }
  };
  visit(program, program, 'passed', enter(false));
  return new Map(bodies.flatMap((body) => suspectCalls(body, asyncNames)));
}

/** What an array method does with the result of its callback. */
function useOfCallback(call: Node, { calls }: Body): ResultUse {
  if (!is(call, 'CallExpression')) return 'passed';
  const name = calleeName(call.callee);
  if (/\bforEach$/.test(name) || (/\bmap$/.test(name) && calls.get(call) === 'dropped')) return 'dropped';
  return /\.(?:filter|some|every|find)$/.test(name) ? 'value' : 'passed';
}

function contextOfChild(child: Node, parent: Node, context: Context): Context {
  if (is(parent, 'TryStatement') && parent.handler && child === parent.block) return { ...context, isInTry: true };
  return canBeQuoted(child, parent) ? { ...context, isQuoted: true } : context;
}

function noteUse(node: Node, use: ResultUse, { body, isQuoted, isInTry }: Context): void {
  if (is(node, 'Identifier')) {
    if (use === 'value') body.values.add(node.name);
  } else if (is(node, 'CallExpression')) {
    body.isSuspect ||= calleeName(node.callee) === 'process.exit';
    if (use === 'dropped') body.calls.set(node, isInTry ? 'dropped in try' : 'dropped');
    else if (use === 'value' && !isQuoted) body.calls.set(node, 'used as value');
  } else if (is(node, 'AwaitExpression')) {
    body.isSuspect = true;
    if (is(node.argument, 'Identifier')) body.awaited.add(node.argument.name);
  } else if (is(node, 'VariableDeclarator') && is(node.id, 'Identifier') && node.init) {
    const call = unwrap(node.init);
    if (is(call, 'CallExpression')) body.variables.set(node.id.name, call);
  }
}

function noteDestructuring(call: CallNode, parent: Node, { calls, otherNames }: Body): void {
  const isDestructured = is(parent, 'VariableDeclarator', 'ForOfStatement') && canBeQuoted(call, parent);
  if (isDestructured) calls.set(call, 'destructured');
  else if (!is(parent, 'AwaitExpression')) otherNames.add(calleeName(call.callee).split('.').at(-1)!);
}

function suspectCalls(
  { isSuspect, calls, variables, values, awaited, otherNames }: Body,
  asyncNames: ReadonlySet<string>,
): [Node, SiteKind][] {
  for (const [name, call] of variables) if (values.has(name) && !awaited.has(name)) calls.set(call, 'used as value');
  return [...calls].filter(([call, kind]) => {
    const name = calleeName(call.callee);
    const method = name.split('.').at(-1)!;
    // Without a probe, only its name identifies the call.
    if (kind === 'destructured' && otherNames.has(method)) return false;
    return asyncNames.has(method) || (isSuspect && !harmless.some((pattern) => pattern.test(name)));
  });
}
