// Probes duties: what a call must do before it is over. It must call its completion callback, and reset the flag that it has set.

import type { Path } from '../paths.ts';
import { isFunction, type Node } from '../syntax.ts';
import { type IndexedPath, withoutSubtrees } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { addCallbackProbes } from './callbacks.ts';
import { addContinuationProbes } from './continuations.ts';
import { Flags, flagTypes } from './flags.ts';

export function addDutyProbes(walk: Walk): void {
  // A debugger would show the variables of the probes. In a state machine of ES5, each `await` is a `return`.
  if (walk.isDebugged || [...walk.compiled.restored.values()].some(Boolean)) return;
  const flags = new Flags(walk);
  const steps = new Map<Node, readonly Path[]>();
  const paths = walk.tree.all('Function', 'Decorator', ...flagTypes);
  // The decorators of parameters are left out.
  const isSkipped = ({ node, parent, isErased }: IndexedPath): boolean =>
    isErased || parent!.type === 'Identifier' || (isFunction(node) && walk.isLibrary(node));
  for (const path of withoutSubtrees(paths, isSkipped)) {
    const { node } = path;
    if (!isFunction(node)) flags.add(path);
    else if (node.body && node.kind !== 'constructor' && !node.generator) addCallbackProbes(path, node, steps, walk);
  }
  flags.addProbes();
  addContinuationProbes(steps, walk);
}
