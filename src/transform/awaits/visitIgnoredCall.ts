// The probe around a call that may lack an `await`.

import { visitCall } from '../calls.ts';
import { calleeName } from '../names.ts';
import type { CallNode, Node } from '../syntax.ts';
import type { Scope, Walk } from '../walk.ts';

/** `save(order);` → `j(site,save(order));` */
export function visitIgnoredCall(node: CallNode, parent: Node, scope: Scope, walk: Walk): void {
  const kind = walk.ignoredCalls.get(node);
  if (kind === undefined || walk.isLibrary(node)) return visitCall(node, parent, scope, walk);
  if (kind === 'destructured') {
    if (scope.isAsyncFunction) {
      walk.edits.site(kind, calleeName(node.callee), node);
      walk.edits.site('caller', scope.name, node);
    }
    return visitCall(node, parent, scope, walk);
  }
  walk.edits.insert(node.start, walk.probes.open('j', '\0'), walk.edits.site(kind, calleeName(node.callee), node));
  visitCall(node, parent, scope, walk);
  walk.edits.insert(node.end, ')');
}
