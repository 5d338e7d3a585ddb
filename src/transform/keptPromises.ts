// Probes the calls whose result is stored and awaited elsewhere, so that the promise of a library has the call that returned it.

import { planProbe } from './locks/lockProbes.ts';
import { calleeName, lastSegment } from './names.ts';
import { calledPackageOf } from './packageCallbacks.ts';
import { is, type Node, unwrap } from './syntax.ts';
import type { Walk } from './walk.ts';

/** For `const total = lastValueFrom(sums)` and `this.ready = open()`, if the file awaits something with that name. O(program). */
export function planKeptPromiseProbes(walk: Walk): void {
  if (walk.isDebugged) return;
  const awaited = new Set<string>();
  for (const { node } of walk.tree.all('AwaitExpression')) for (const name of namesIn(unwrap(node.argument))) awaited.add(name);
  for (const [target, call] of awaited.size === 0 ? [] : walk.bindings.all) {
    if (!is(call, 'CallExpression') || !awaited.has(lastSegment(target)?.name ?? '') || walk.isLibrary(call)) continue;
    const [name, calledPackage = ''] = [calleeName(call.callee), calledPackageOf(call, walk.bindings)];
    if (!walk.knownFunctions.has(name)) planProbe(call, 'promiseKept', walk.edits.site('call', name, call, { calledPackage }), '', walk);
  }
}

/** `a` for `this.a`, and `a` and `b` for `Promise.all([a, b])`. */
function namesIn(awaited: Node): readonly string[] {
  const list = is(awaited, 'CallExpression') ? awaited.arguments[0] : undefined;
  const members = is(list, 'ArrayExpression') ? list.elements : [awaited];
  return members.flatMap((each) => (each && lastSegment(unwrap(each))?.name) || []);
}
