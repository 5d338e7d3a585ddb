// Finds the calls whose promise leaves a `try` block too early, or is missing from the result of a callback.

import type { SiteUse } from '../../model/facts/sites.ts';
import { hasWord, startsWithWord } from '../../model/words.ts';
import { calleeName } from '../names.ts';
import { type CallNode, forEachChild, is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { isHarmless } from './bodies.ts';
import { effectsOf } from './effects.ts';

/** The calls that its block returns, except from nested `try` statements. `held`: see `Body`. */
export function returnedFromTry(
  { block, handler, finalizer }: NodeOf<'TryStatement'>,
  held: ReadonlySet<string>,
): readonly [CallNode, SiteUse][] {
  const cleanups = finalizer ? ownNodes(finalizer).flatMap((node) => (is(node, 'CallExpression') && isCleanup(node) ? node : [])) : [];
  const unlocks = cleanups.some((call) => isUnlock(call, held));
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

/** A call without arguments can only affect its receiver. Others, such as `log(id)`, may just report something. */
function isCleanup(call: CallNode): boolean {
  return (call.arguments.length === 0 && !isHarmless(call)) || startsWithWord(calleeName(call.callee), 'cleanup');
}

function isUnlock({ callee, arguments: args }: CallNode, held: ReadonlySet<string>): boolean {
  const name = calleeName(callee);
  if (args.length > 0) return false;
  if (held.has(`${name}()`) || name === 'release' || name.endsWith('unlock')) return true;
  return startsWithWord(name, 'release') && (held.has(name.split('.')[0]!) || hasWord(name, 'mutex'));
}

/** `this.isBusy = false`, `inFlight--` */
function endsUse(node: Node): boolean {
  if (is(node, 'UpdateExpression')) return node.operator === '--' && !hasWord(calleeName(node.argument), 'synchronous');
  if (!is(node, 'AssignmentExpression') || hasWord(calleeName(node.left), 'synchronous')) return false;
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
