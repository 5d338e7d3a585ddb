// Finds the calls where `await` is missing if they return a promise: their result is dropped, or used as a plain value.

import type { SiteUse } from '../../model/facts/sites.ts';
import { calleeName, nameOf } from '../names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node } from '../syntax.ts';
import { type Body, type Context, isHarmless, noteDestructuring, noteUse, suspectCalls } from './bodies.ts';
import { isEntryPoint, namedCallback, resultCall, takesPredicate } from './callbacks.ts';
import { canBeQuoted, type ResultUse, useOfChild } from './resultUse.ts';
import { missingReturn, returnedFromTry } from './returnedCalls.ts';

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
      if (node.async) asyncNames.add(nameOf(node, parent, source));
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
