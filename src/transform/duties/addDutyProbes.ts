// Probes duties: what a call must do before it is over. It must call its completion callback, and reset the flag that it has set.

import type { Path } from '../sharedState/paths.ts';
import { forEachChild, is, isErased, isFunction, type Node } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { addCallbackProbes } from './callbacks.ts';
import { Flags } from './flags.ts';

export function addDutyProbes(program: Node, walk: Walk): void {
  // A debugger would show the variables of the probes. In a state machine of ES5, each `await` is a `return`.
  if (walk.isDebugged || [...walk.compiled.restored.values()].some(Boolean)) return;
  const flags = new Flags(walk);
  const visit = (node: Node, parent: Path | undefined): void => {
    if (isErased(node) || is(node, 'Identifier')) return;
    const path = { node, parent };
    if (isFunction(node)) {
      if (walk.isLibrary(node)) return;
      if (node.body && node.kind !== 'constructor' && !node.generator) addCallbackProbes(path, node, walk);
    } else flags.add(path);
    forEachChild(node, (child) => visit(child, path));
  };
  visit(program, undefined);
  flags.addProbes();
}
