// Finds the calls where `await` is missing if they return a promise: their result is dropped, or used as a plain value.

import type { SiteUse } from '../../model/facts/sites.ts';
import { hasWord, startsWithWord } from '../../model/words.ts';
import { calleeName, nameOfNode } from '../names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { type Body, type Context, isHarmless, noteDestructuring, noteUse, suspectCalls, switchedBy } from './bodies.ts';
import { isEntryPoint, namedCallback, resultCall, takesPredicate } from './callbacks.ts';
import { sideEffectsOf } from './effects.ts';
import { canBeQuoted, type ResultUse, useOfChild } from './resultUse.ts';

/** O(program). */
export function findIgnoredCalls(program: Node, source: string): ReadonlyMap<Node, SiteUse> {
  const bodies: Body[] = [];
  const asyncNames = new Set<string>();
  /** More specific than the kinds in `bodies`. */
  const special = new Map<CallNode, SiteUse>();
  const enter = (isSuspect: boolean, isAsync: boolean): Context => {
    bodies.push({
      isSuspect,
      awaitsItems: false,
      calls: new Map(),
      variables: new Map(),
      values: new Set(),
      members: new Set(),
      assigned: new Set(),
      returned: new Set(),
      awaited: new Set(),
      held: new Set(),
      otherNames: new Set(),
    });
    return { body: bodies.at(-1)!, isQuoted: false, isInTry: false, isAsync };
  };
  const visit = (node: Node, parent: Node, use: ResultUse, context: Context): void => {
    if (!isFunction(node)) {
      noteUse(node, use, context);
      for (const [call, kind] of specialCalls(node, use, context)) special.set(call, kind);
      if (is(node, 'CallExpression')) noteDestructuring(node, parent, context.body);
      forEachChild(node, (child) => visit(child, node, useOfChild(child, node, use), contextOfChild(child, node, context)));
    } else if (node.body) {
      if (node.async) asyncNames.add(nameOfNode(node, parent, source));
      const result = node.async ? 'passed' : useOfCallback(parent, context.body);
      visit(
        node.body,
        node,
        result,
        result === 'passed'
          ? enter(node.async || isEntryPoint(node, parent, source), node.async && !node.generator)
          : { ...context, isAsync: false, isQuoted: false },
      );
      const tested = result === 'value' ? resultCall(node.body) : undefined;
      if (tested !== undefined) context.body.calls.set(tested, 'predicate result');
    }
  };
  visit(program, program, 'passed', enter(false, false));
  return new Map([...bodies.flatMap((body) => suspectCalls(body, asyncNames)), ...special]);
}

function specialCalls(node: Node, use: ResultUse, { body, isAsync, isQuoted }: Context): readonly [CallNode, SiteUse][] {
  if (is(node, 'TryStatement') && isAsync) return returnedFromTry(node, body.held).filter(([call]) => !isHarmless(call));
  if (!is(node, 'CallExpression')) return [];
  if (!isQuoted && namedCallback(node, use === 'dropped') !== null) return [[node, 'named callback']];
  const call = missingReturn(node);
  return call === undefined || isHarmless(call) ? [] : [[call, 'not returned']];
}

/** What an array method does with the result of its callback. */
function useOfCallback(call: Node, { calls }: Body): ResultUse {
  if (!is(call, 'CallExpression')) return 'passed';
  const name = calleeName(call.callee);
  if (/\bforEach$/.test(name) || (/\bmap$/.test(name) && calls.get(call) === 'dropped')) return 'dropped';
  return takesPredicate(call) ? 'value' : 'passed';
}

function contextOfChild(child: Node, parent: Node, context: Context): Context {
  if (is(parent, 'TryStatement') && parent.handler && child === parent.block) return { ...context, isInTry: true };
  return canBeQuoted(child, parent) ? { ...context, isQuoted: true } : context;
}

// Finds the calls whose promise leaves a `try` block too early, or is missing from the result of a callback.

/** The calls that its block returns, except from nested `try` statements. `held`: see `Body`. */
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

function isUnlock({ callee, arguments: args }: CallNode, held: ReadonlySet<string>): boolean {
  const name = calleeName(callee);
  if (args.length > 0) return false;
  if (held.has(`${name}()`) || name === 'release' || name.endsWith('unlock')) return true;
  return startsWithWord(name, 'release') && (held.has(name.split('.')[0]!) || hasWord(name, 'mutex'));
}

/** `save(x)` in `Promise.all(list.map((x) => { save(x); }))` and in `load().then((x) => { save(x); }).then(next)`. */
function missingReturn({ callee, arguments: args }: CallNode): CallNode | undefined {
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
