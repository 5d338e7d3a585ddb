// Finds the block around an `await` with which its function cleans up or leaves early.

import { exitOf, type Path } from './paths.ts';
import { is, isFunction } from './syntax.ts';

/** The offset of the innermost `catch`, `finally`, `else`, or branch of an `if` that ends with a jump; 0 if its function has none around it. */
export function exitBlockOf(path: Path | undefined): number {
  for (let at = path; at?.parent !== undefined && !isFunction(at.node); at = at.parent) {
    const { node } = at;
    const parent = at.parent.node;
    if (is(node, 'CatchClause') || (is(parent, 'TryStatement') && parent.finalizer === node)) return node.start;
    if (is(parent, 'IfStatement') && (parent.consequent === node ? exitOf(node) : parent.alternate === node)) return node.start;
  }
  return 0;
}
