// Finds the check of a limit, such as `seats.length < max`, on which a later `push` or `add` relies.

import { is } from '../syntax.ts';
import { readAt, type Write } from './accesses.ts';
import type { Flow } from './flows.ts';
import { guardAt } from './guards.ts';
import { consumerOf, contains, type Path } from './paths.ts';
import { isSamePlace } from './places.ts';
import { findStaleRead, type Hazard } from './staleReads.ts';

/** Treats the write as an increment of the size. `steps`: those before it. */
export function findSizeCheck(write: Write, steps: readonly Path[], flow: Flow): Hazard | undefined {
  if (write.owner === undefined || write.name !== '()' || !/^(?:push|add)$/.test(write.operator)) return undefined;
  const increment = { ...write, name: write.operator === 'push' ? 'length' : 'size', keys: [], operator: '++' };
  const check = steps.findLast((step) => isSamePlace(readAt(step), increment));
  if (check === undefined || !isUpperLimit(check, write)) return undefined;
  const hazard = findStaleRead({ ...increment, target: check.node }, steps, flow);
  return hazard?.kind === 'act' ? hazard : undefined;
}

function isUpperLimit(size: Path, { path }: Write): boolean {
  const comparison = consumerOf(size);
  const { node } = comparison;
  if (!is(node, 'BinaryExpression') || !/^[<>]=?$/.test(node.operator) || is(consumerOf(comparison).node, 'UnaryExpression')) return false;
  const isBelow = node.operator.startsWith('<') === contains(node.left, size.node);
  return guardAt(size, path.node)?.isTrue === isBelow;
}
