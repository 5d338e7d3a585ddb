// Finds the calls where `await` is missing if they return a promise: their result is dropped, or used as a plain value.

import { entryOf } from '../../model/entryOf.ts';
import type { SiteUse } from '../../model/facts/sites.ts';
import { hasWord, startsWithWord } from '../../model/words.ts';
import { forEachChild } from '../children.ts';
import { calleeName, methodName } from '../names.ts';
import { isUsing, resourceNames } from '../resources.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import { createUses, isHarmless, notedTypes, noteUse, noteVariable, suspectCalls, switchedBy, type Uses } from './bodies.ts';
import { mappedCall, namedCallback, resultCall, takesPredicate } from './callbacks.ts';
import { asyncNamesIn, type Body, type Context, type Contexts, contextOf, findContexts, isQuoted, useOf } from './contexts.ts';
import { sideEffectsOf } from './effects.ts';

/** O(program + calls × their depth in their function). */
export function findIgnoredCalls(tree: TreeIndex, source: string): ReadonlyMap<Node, SiteUse> {
  const contexts = findContexts(tree, source);
  const asyncNames = asyncNamesIn(contexts, source);
  const bodies = selectBodies(tree, contexts, asyncNames);
  /** These are more specific than the kinds in `bodies`. */
  const special = new Map<CallNode, SiteUse>();
  const inBodies = <P extends IndexedPath>(paths: readonly P[], note: (path: P, context: Context, uses: Uses) => void): void => {
    let owner: IndexedPath['owner'] | null = null;
    let uses: Uses | undefined;
    for (const path of paths) {
      if (path.owner !== owner) {
        owner = path.owner;
        const body = contexts.get(owner)?.body;
        uses = body && bodies.get(body);
      }
      const context = uses && contextOf(path, contexts);
      if (context !== undefined) note(path, context, uses!);
    }
  };
  inBodies(tree.all(...notedTypes, 'TryStatement'), (path, context, uses) => {
    if (!is(path.node, 'TryStatement')) noteUse(path, context, uses);
    else if (context.isAsync)
      for (const [call, kind] of returnedFromTry(path.node, uses.held)) if (!isHarmless(call)) special.set(call, kind);
  });
  const declarations = source.includes('using') ? tree.all('VariableDeclaration').filter(({ node }) => isUsing(node)) : [];
  inBodies(declarations, (path, context) => {
    if (!context.isAsync) return;
    for (const call of returnedBeforeDisposal(path, tree)) if (!isHarmless(call)) special.set(call, 'returned before disposal');
  });
  inBodies(tree.all('Identifier'), noteVariable);
  for (const { result, root, body } of contexts.values()) {
    const tested = result === 'value' ? resultCall(root.node) : undefined;
    if (tested !== undefined) bodies.get(body)?.calls.set(tested, 'predicate result');
  }
  for (const call of tree.all('CallExpression')) noteCallback(call, contexts, special);
  return new Map([...[...bodies].flatMap(([body, uses]) => suspectCalls(body, uses, asyncNames)), ...special]);
}

/** Completes `isSuspect`, and returns the bodies that can have a suspect call, the outer ones first. */
function selectBodies(tree: TreeIndex, contexts: Contexts, asyncNames: ReadonlySet<string>): ReadonlyMap<Body, Uses> {
  const mayCallAsync = new Set<Body>();
  for (const path of tree.all('AwaitExpression', 'CallExpression')) {
    const { node } = path;
    const body = contextOf(path, contexts)?.body;
    if (body === undefined || body.isSuspect) continue;
    if (is(node, 'AwaitExpression') || calleeName(node.callee) === 'process.exit') body.isSuspect = true;
    else if (asyncNames.has(methodName(node.callee)) || mappedCall(node)) mayCallAsync.add(body);
  }
  const bodies = new Map<Body, Uses>();
  for (const { body } of contexts.values()) if (body.isSuspect || mayCallAsync.has(body)) entryOf(bodies, body, createUses);
  return bodies;
}

/** Notes a call that ignores the promises of its callback, or a callback that does not return its promise. */
function noteCallback(path: IndexedPath<CallNode>, contexts: Contexts, special: Map<CallNode, SiteUse>): void {
  const { node } = path;
  const context = contextOf(path, contexts);
  if (context === undefined) return;
  const isNamed = namedCallback(node, true) !== null && (takesPredicate(node) || useOf(path, context) === 'dropped');
  const call = missingReturn(node);
  if (isNamed && !isQuoted(path, context)) special.set(node, 'named callback');
  else if (call !== undefined && !isHarmless(call)) special.set(call, 'not returned');
}

// Finds the calls whose promise leaves a `try` block too early, or is missing from the result of a callback.

/** The calls that its block returns, except from nested `try` statements. `held`: see `Uses`. */
function returnedFromTry({ block, handler, finalizer }: NodeOf<'TryStatement'>, held: ReadonlySet<string>): readonly [CallNode, SiteUse][] {
  const final = finalizer ? ownNodes(finalizer) : [];
  const calls = final.filter((node) => is(node, 'CallExpression'));
  const cleanups = calls.filter(({ callee }) => startsWithWord(calleeName(callee), 'cleanup'));
  const unlocks = calls.some((call) => isUnlock(call, held));
  const released = new Set(cleanups.flatMap((call) => [...sideEffectsOf(call.arguments[0] ?? call.callee).read]));
  released.delete('this');
  const resets = final.map((node) => switchedBy(node, false)).some((name) => held.has(`${name}=`) && !hasWord(name, 'synchronous'));
  // After an await, the work that the flag stands for may be done.
  const flaggedUntil = resets ? sideEffectsOf(block).awaits.reduce((first, { start }) => Math.min(first, start), block.end) : 0;
  return ownNodes(block).flatMap((node): [CallNode, SiteUse][] => {
    const call = is(node, 'ReturnStatement') ? node.argument : null;
    if (!is(call, 'CallExpression')) return [];
    const { read, awaits } = sideEffectsOf(call);
    if (awaits.length === 0 && (unlocks || call.end <= flaggedUntil || !read.isDisjointFrom(released)))
      return [[call, 'returned before cleanup']];
    return handler ? [[call, 'returned in try']] : [];
  });
}

/** The calls that are returned while the resources of a `using` declaration exist, and that need them: all if one is a lock. */
function returnedBeforeDisposal(declaration: IndexedPath<NodeOf<'VariableDeclaration'>>, tree: TreeIndex): readonly CallNode[] {
  const { node, parent, owner } = declaration;
  const resources = new Set(resourceNames(node));
  const unlocks = node.declarations.some(({ init }) => {
    const value = init && unwrap(init);
    return is(value, 'AwaitExpression') && isLockRequest(calleeName(value.argument));
  });
  return inSubtree(tree.all('ReturnStatement'), parent!).flatMap((path) => {
    const call = path.node.argument;
    if (path.owner !== owner || !is(call, 'CallExpression') || call.start < node.end) return [];
    const { read, awaits } = sideEffectsOf(call);
    const isMoved = methodName(call.callee) === 'move';
    return awaits.length === 0 && !isMoved && (unlocks || !read.isDisjointFrom(resources)) ? [call] : [];
  });
}

/** A connection from a pool protects only the calls that use it. */
function isLockRequest(name: string): boolean {
  return startsWithWord(name, 'acquire') && !hasWord(name, 'pool') && !/(?:conn|client)\w*$/i.test(name);
}

function isUnlock({ callee, arguments: args }: CallNode, held: ReadonlySet<string>): boolean {
  const name = calleeName(callee);
  if (args.length > 0) return false;
  if (held.has(`${name}()`) || name === 'release' || name.endsWith('unlock')) return true;
  return startsWithWord(name, 'release') && (held.has(name.split('.')[0]!) || hasWord(name, 'mutex'));
}

/** `save(x)` in `Promise.all(list.map((x) => { save(x); }))` and in `load().then((x) => { save(x); }).then(next)`. */
function missingReturn({ callee, arguments: args }: CallNode): CallNode | undefined {
  if (!is(args[0], 'CallExpression') && !(is(callee, 'MemberExpression') && is(callee.object, 'CallExpression'))) return undefined;
  const isChain = is(callee, 'MemberExpression') && calleeName(callee) === 'then';
  const inner = isChain ? callee.object : calleeName(callee).startsWith('Promise.all') ? args[0] : undefined;
  const callback = is(inner, 'CallExpression') && /\b(?:map|then)$/.test(calleeName(inner.callee)) ? inner.arguments[0] : undefined;
  const last =
    callback && isFunction(callback) && !callback.async && is(callback.body, 'BlockStatement') ? callback.body.body.at(-1) : undefined;
  return is(last, 'ExpressionStatement') && is(last.expression, 'CallExpression') ? last.expression : undefined;
}

function ownNodes(block: Node): readonly Node[] {
  const nodes = [block];
  for (const node of nodes) if (!isFunction(node) && !is(node, 'TryStatement')) forEachChild(node, (child) => nodes.push(child));
  return nodes;
}
