// Finds the calls whose promise leaves a `try` block too early, or is missing from the result of a callback.

import type { SiteUse } from '../../model/facts/sites.ts';
import { calleeName } from '../names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { effectsOf } from './effects.ts';

const cleanup = /(?:^|\.)(?:release|unlock|close|end|destroy|disconnect|dispose|quit|terminate|clean[uU]p|rm|unlink)(?:[A-Z]\w*)?$/;
const unlocking = /^release$|unlock|(?:lock|mutex|semaphore)\.|releaseLock/i;
/** Of a flag or counter that lasts as long as async work. Others, such as `depth`, may be meant for the synchronous part of a call. */
const inUse = /(?:^|\.)[#_]?(?:is)?(?:busy|loading|saving|syncing|locked|open|connected|in(?:Flight|Progress|Transaction|Use))$/i;

/** The calls that its block returns, except from nested `try` statements. */
export function returnedFromTry({ block, handler, finalizer }: NodeOf<'TryStatement'>): readonly [CallNode, SiteUse][] {
  const cleanups = finalizer
    ? ownNodes(finalizer)
        .filter((node) => is(node, 'CallExpression'))
        .filter(({ callee }) => cleanup.test(calleeName(callee)))
    : [];
  const unlocks = cleanups.some(({ callee, arguments: args }) => args.length === 0 && unlocking.test(calleeName(callee)));
  const released = new Set(cleanups.flatMap((call) => [...effectsOf(call.arguments[0] ?? call.callee).read]));
  released.delete('this');
  const resets = finalizer ? ownNodes(finalizer).some(endsUse) : false;
  // After an await, the work that the flag stands for may be done.
  const flaggedUntil = resets ? effectsOf(block).awaits.reduce((first, { start }) => Math.min(first, start), block.end) : 0;
  return ownNodes(block).flatMap((node): [CallNode, SiteUse][] => {
    const call = is(node, 'ReturnStatement') ? node.argument : null;
    if (!is(call, 'CallExpression')) return [];
    const { read, awaits } = effectsOf(call);
    if (awaits.length === 0 && (unlocks || call.end <= flaggedUntil || !read.isDisjointFrom(released)))
      return [[call, 'returned before cleanup']];
    return handler ? [[call, 'returned in try']] : [];
  });
}

/** `this.isBusy = false`, `inFlight--` */
function endsUse(node: Node): boolean {
  if (is(node, 'UpdateExpression')) return node.operator === '--' && inUse.test(calleeName(node.argument));
  if (!is(node, 'AssignmentExpression') || !inUse.test(calleeName(node.left))) return false;
  return node.operator === '-=' || (is(node.right, 'BooleanLiteral') && !node.right.value);
}

/** `save(x)` in `Promise.all(list.map((x) => { save(x); }))` and in `load().then((x) => { save(x); }).then(next)`. */
export function missingReturn({ callee, arguments: args }: CallNode): CallNode | undefined {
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
