// Probes the start of each synchronous function, which a file of `skipFiles` may call as a handler. Async functions are tasks anyway.

import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { nameOfNode } from './names.ts';
import { outermost } from './probePlaces.ts';
import { type FunctionNode, is } from './syntax.ts';
import { bodyOf } from './treeIndex.ts';
import type { Walk } from './walk.ts';

const probe = `${G}.H(\0);`;

export function addHandlerProbes(walk: Walk): void {
  for (const path of walk.tree.all('Function')) {
    const { node } = path;
    const { body } = node;
    if (!body || !canBeHandler(node) || !walk.mayProbe(path)) continue;
    const site = walk.edits.site('call', nameOfNode(node, outermost(path).parent!.node, walk.source), node);
    if (is(body, 'BlockStatement')) walk.edits.insert(body.directives.at(-1)?.end ?? body.start + 1, `;${probe}`, site);
    else walk.statements.add('before', bodyOf(path)!, { text: probe, sites: [site] });
  }
}

function canBeHandler(node: FunctionNode): boolean {
  return !node.async && !node.generator && node.kind !== 'get' && node.kind !== 'constructor';
}
