// Probes of async functions under a debugger. A `catch` around the body would move the stop at an uncaught exception away from its
// `throw`, and a `finally` would remove the stop after a `return`. The tracer notices a throw when the function's promise settles.
//
//   async function f(x) {                   …  return X;         …            }
//                        var c=e(site);        return u(c,0,X);     ;u(c,0)

import { taskVariable as c } from '../model/contract/debugging.ts';
import { debugProbe, debugSyntax as probes, withoutStop } from '../model/source/probeSyntax.ts';
import { someChild } from './children.ts';
import { beginCleanup } from './cleanups.ts';
import { hasAwaitUsing, hasUsing } from './resources.ts';
import type { FunctionNode } from './syntax.ts';
import { is, isFunction, type Node, type NodeOf } from './syntax.ts';
import type { Scope, Walk } from './walk.ts';

export function wrapDebuggedBody(node: FunctionNode, body: Node, site: number, task: Scope, walk: Walk): void {
  const isBlock = is(body, 'BlockStatement');
  // A generator has no promise of its own, and that of a function is unknown if its parameters may have created others.
  const needsFinally = node.generator || node.params.some(containsCall) || (isBlock && hasUsing(body));
  const cleanup = needsFinally ? beginCleanup(body, task, walk) : null;
  const enter = withoutStop(`(${c}=${debugProbe(needsFinally ? 'b' : 'e', ['\0'])})&&null`);
  const start = `var ${c};${enter}${needsFinally ? 'try{' : ''}`;
  if (isBlock) walk.edits.insert(body.directives.at(-1)?.end ?? body.start + 1, `;${start}`, site);
  else walk.edits.insert(body.start, `{${start}return ${probes.open('u', c, task.cleanup)}`, site);
  walk.visit(body, node, task);
  const returned = isBlock ? `;${probes.statement('u', c, task.cleanup)}` : ')';
  const resumed = isBlock && hasAwaitUsing(body) ? probes.statement('r', c) : '';
  const end = cleanup === null ? '' : `}finally{${resumed}${cleanup.end()}${probes.statement('c', c)}}`;
  walk.edits.insert(isBlock ? body.end - 1 : body.end, `${returned}${end}${isBlock ? '' : '}'}`);
}

/** In a generator, `return undefined` would await its value, so the probe comes before the statement. */
export function probeEmptyReturn(node: NodeOf<'ReturnStatement'>, scope: Scope, { edits, source }: Walk): void {
  if (scope.isGenerator) {
    edits.insert(node.start, `{${probes.statement('u', c, scope.cleanup)}`);
    edits.insert(node.end, '}');
    return;
  }
  const semicolon = source[node.end - 1] === ';' ? '' : ';';
  edits.insert(node.start + 'return'.length, `${probes.open('u', c, scope.cleanup)}void 0)${semicolon}`);
}

function containsCall(node: Node): boolean {
  if (isFunction(node) || node.type === 'Decorator') return false;
  return /^(?:Call|OptionalCall|New|Import|TaggedTemplate)Expression$/.test(node.type) || someChild(node, containsCall);
}
