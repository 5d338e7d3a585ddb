// Assigns the code of a file to bodies, and finds from the ancestors of an expression how its result is used.

import { methodName, nameOfNode } from '../names.ts';
import { is, type Node } from '../syntax.ts';
import { bodyOf, type IndexedPath, type TreeIndex } from '../treeIndex.ts';
import { isEntryPoint, takesPredicate } from './callbacks.ts';
import { canBeQuoted, inheritsUse, type ResultUse, useOfChild } from './resultUse.ts';

/** The code of a function or module, with that of its `forEach` callbacks and predicates. */
export interface Body {
  /** Whether any call is suspect, because the code is async, a request handler or a test, or ends the process. Elsewhere, only calls of the file's async functions are. */
  isSuspect: boolean;
}

/** What holds for all code directly in one function, or at the top level. */
export interface Context {
  readonly root: IndexedPath;
  readonly body: Body;
  /** How the caller uses the result of the function. */
  readonly result: ResultUse;
  readonly isAsync: boolean;
  readonly startsInTry: boolean;
}

/** By function, in pre-order. The key of the top level is undefined. */
export type Contexts = ReadonlyMap<IndexedPath['owner'], Context>;

export function findContexts(tree: TreeIndex, source: string): Contexts {
  const contexts = new Map<IndexedPath['owner'], Context>();
  contexts.set(undefined, { root: tree.root, body: { isSuspect: false }, result: 'passed', isAsync: false, startsInTry: false });
  for (const path of tree.all('Function')) {
    const { node, parent } = path;
    const outer = contextOf(path, contexts);
    const root = bodyOf(path);
    if (outer === undefined || root === undefined) continue;
    const result = node.async ? 'passed' : useOfCallback(parent!, outer);
    const body = result === 'passed' ? { isSuspect: node.async || isEntryPoint(node, parent!.node, source) } : outer.body;
    const startsInTry = body === outer.body && isInTry(path, outer);
    contexts.set(path, { root, body, result, isAsync: node.async && !node.generator, startsInTry });
  }
  return contexts;
}

export function asyncNamesIn(contexts: Contexts, source: string): ReadonlySet<string> {
  const names = new Set<string>();
  for (const path of contexts.keys()) if (path?.node.async) names.add(nameOfNode(path.node, path.parent!.node, source));
  return names;
}

/** Code in the parameters, the key or the decorators of a function has no context. */
export function contextOf({ owner, order }: IndexedPath, contexts: Contexts): Context | undefined {
  const context = contexts.get(owner);
  return context !== undefined && context.root.order <= order && order < context.root.orderAfter ? context : undefined;
}

/** What an array method does with the result of its callback. */
function useOfCallback(call: IndexedPath, context: Context): ResultUse {
  if (!is(call.node, 'CallExpression')) return 'passed';
  const name = methodName(call.node.callee);
  if (/\bforEach$/.test(name) || (/\bmap$/.test(name) && useOf(call, context) === 'dropped' && !isInTry(call, context))) return 'dropped';
  return takesPredicate(call.node) ? 'value' : 'passed';
}

export function useOf(path: IndexedPath, context: Context): ResultUse {
  if (path === context.root) return context.result;
  const parent = path.parent!;
  return useOfChild(path.node, parent.node, inheritsUse(parent.node) ? useOf(parent, context) : 'passed');
}

export function isInTry(path: IndexedPath, context: Context): boolean {
  return (
    context.startsInTry ||
    someLink(path, context, (child, parent) => is(parent, 'TryStatement') && !!parent.handler && child === parent.block)
  );
}

export function isQuoted(path: IndexedPath, context: Context): boolean {
  return someLink(path, context, canBeQuoted);
}

/** Tests each node with its parent, from `path` up to the body of its function. */
function someLink(path: IndexedPath, { root }: Context, test: (child: Node, parent: Node) => boolean): boolean {
  for (let at = path; at !== root; at = at.parent!) if (test(at.node, at.parent!.node)) return true;
  return false;
}
